import { defineTexts } from '../../../base/i18n/catalogue'

export const refoundTexts = defineTexts({
  replace: {
    refound: {
      open: 'Lấy máy này làm máy chính…',
      submit: 'Lập văn phòng mới',
      founded: 'Máy này đã là máy chính. Hãy làm tiếp các bước dưới đây.',
      others:
        'Trước hết hãy cho các máy sau đồng bộ với máy này, vì dữ liệu chưa đồng bộ sẽ không được chuyển sang: {{names}}.',
      readers:
        'Máy này không đọc được hồ sơ hạn chế người xem, và sau bước này không máy nào của văn phòng mới đọc được nữa. Hãy làm việc này ở {{names}}, nếu máy đó vẫn còn. Nếu không, hãy giữ bản sao lưu của máy đó và tờ khôi phục cũ: từ đó vẫn lấy ra được các hồ sơ này.',
      lose: 'Vẫn làm, chấp nhận mất hồ sơ hạn chế người xem',
      forGood: 'Việc này không thể hoàn tác.',
      password: 'Sau đó bạn sẽ đặt một mật khẩu riêng cho máy này, khác với mật khẩu chung.',
      onlyOne: 'Chỉ lập lại ở một máy. Nếu máy khác đã làm rồi, hãy thêm máy này vào đó như một máy mới.',
    },
    bySheet: {
      title: 'Lập lại văn phòng ở máy này',
      when: 'Chỉ làm việc này khi không khôi phục được máy chính từ bản sao lưu. Nếu còn người quản trị đăng nhập được ở máy khác, đừng dùng tờ khôi phục: hãy nhờ người đó làm trong Cài đặt › Các máy.',
      locked:
        'Nếu còn máy được đọc hồ sơ hạn chế, hãy làm ở máy đó. Nếu có đồng nghiệp mở khóa được máy này, hãy nhờ họ mở trước: khi đó máy sẽ cho biết có nên làm ở đây không.',
      unlocked: 'Máy đã mở khóa. Văn phòng chưa được lập lại: hãy đọc kỹ rồi mới làm tiếp.',
      learns: 'Mã trên tờ khôi phục có thể bị lộ ở máy này',
      opensAll:
        'Tờ đó mở được mọi ổ đĩa và bản sao lưu cũ của văn phòng, kể cả hồ sơ hạn chế trên đó. Người giữ máy này có thể ghi lại mã bạn gõ. Lãnh đạo sẽ nhận được thông báo.',
      trust: 'Tôi hiểu, và tin tưởng máy này',
      type: 'Mã trên tờ khôi phục của văn phòng, in ngày {{day}}',
      afterwards:
        'Sau đó bạn sẽ đặt mật khẩu quản trị cho máy này. Rồi hãy in phiếu mới, chọn nơi sao lưu và thêm lại các máy khác.',
    },
  },
  protect: { sheet: { next: 'Tiếp tục' } },
})
