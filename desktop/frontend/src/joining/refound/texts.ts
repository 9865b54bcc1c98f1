import { defineTexts } from '../../base/i18n/catalogue'

export const refoundTexts = defineTexts({
  replace: {
    refound: {
      open: 'Lấy máy này làm máy chính…',
      submit: 'Lập văn phòng mới',
      founded: 'Máy này đã là máy chính. Hãy làm tiếp các bước dưới đây.',
      others:
        'Trước hết hãy cho các máy sau đồng bộ với máy này, vì những gì chỉ chúng giữ sẽ không đi theo: {{names}}.',
      readers:
        'Máy này không đọc được hồ sơ hạn chế người xem, và sau bước này không máy nào của văn phòng mới đọc được nữa. Hãy làm việc này ở {{names}}, nếu máy đó vẫn còn. Nếu không, hãy giữ bản sao lưu của máy đó và tờ khôi phục cũ: từ đó vẫn lấy ra được các hồ sơ này.',
      lose: 'Vẫn làm, chấp nhận mất hồ sơ hạn chế người xem',
      forGood: 'Việc này không hoàn lại được.',
      password: 'Sau đó bạn sẽ đặt một mật khẩu riêng cho máy này, khác với mật khẩu chung.',
      onlyOne: 'Chỉ lập lại ở một máy. Nếu máy khác đã làm rồi, hãy thêm máy này vào đó như một máy mới.',
    },
    bySheet: {
      title: 'Lập lại văn phòng ở máy này',
      when: 'Chỉ làm việc này khi máy chính không thể khôi phục từ bản sao lưu, và không người quản trị nào đăng nhập được ở máy khác. Ai còn đăng nhập được thì dùng Cài đặt › Các máy, không cần tờ khôi phục.',
      locked:
        'Hãy chọn máy đã đánh dấu, nếu còn. Nếu có đồng nghiệp mở khóa được máy này, hãy nhờ họ mở trước: khi đó máy sẽ cho biết có nên làm ở đây không.',
      unlocked: 'Máy đã mở khóa. Văn phòng chưa được lập lại: hãy đọc kỹ rồi mới làm tiếp.',
      learns: 'Máy này sẽ biết tờ khôi phục của văn phòng',
      opensAll:
        'Tờ đó mở được mọi ổ đĩa và bản sao lưu cũ của văn phòng, kể cả hồ sơ hạn chế trên đó, và người giữ máy này có thể ghi lại nó. Lãnh đạo sẽ nhận được thông báo.',
      trust: 'Tôi hiểu, và tin tưởng máy này',
      type: 'Mã trên tờ khôi phục của văn phòng, in ngày {{day}}',
      afterwards:
        'Sau đó bạn sẽ đặt mật khẩu quản trị cho máy này. Rồi hãy in phiếu mới, chọn nơi sao lưu và thêm lại các máy khác.',
    },
  },
  protect: { sheet: { next: 'Tiếp tục' } },
})
