import { defineTexts } from '../../../base/i18n/catalogue'

export const replaceTexts = defineTexts({
  block: { done: 'Đã chặn {{name}}. Hãy đồng bộ các máy khác ngay, để lệnh chặn có hiệu lực ở mọi máy.' },
  replace: {
    title: 'Thay {{name}}',
    stolen: { ask: 'Máy bị hỏng hay bị mất?', no: 'Hỏng, vẫn ở văn phòng', yes: 'Bị mất hoặc bị trộm' },
    backup: { ask: 'Có bản sao lưu của máy này, và mở được không?', no: 'Không có bản sao lưu', yes: 'Có bản sao lưu' },
    survivor: { ask: 'Văn phòng còn máy nào khác chạy được không?', no: 'Không còn máy nào', yes: 'Còn máy khác' },
    revoked: 'Máy này đã bị cắt khỏi hệ thống, không gửi được dữ liệu đi đâu nữa. Đừng khôi phục máy để làm việc.',
    call: 'Việc này do tỉnh làm: hãy gọi người quản trị của {{province}}.',
    unencrypted: 'Tệp ZIP không được mã hóa và có cả hồ sơ hạn chế. Hãy cất kỹ, và xóa khi dùng xong.',
    program:
      'Trên máy tính của cán bộ, gõ %LOCALAPPDATA%\\Programs\\VungXa\\vungxa-node.exe (Windows) hoặc /usr/lib/vungxa/vungxa-node (Linux) thay cho vungxa.',
    command: {
      restore: 'vungxa restore --from THƯ_MỤC_SAO_LƯU --dir THƯ_MỤC_DỮ_LIỆU',
      rescueBackup: 'vungxa restore --for-rescue --from THƯ_MỤC_SAO_LƯU --dir THƯ_MỤC_TẠM',
      rescue: 'vungxa rescue viec.zip --restricted --dir THƯ_MỤC',
      rescueRestored: 'vungxa rescue viec.zip --restricted --dir THƯ_MỤC_TẠM',
      moveAll: 'vungxa rescue hoso.zip --all --restricted --dir THƯ_MỤC_TẠM',
    },
    step: {
      revoke: 'Ngăn máy cũ ngay, để người đang giữ máy không lấy thêm hay sửa được dữ liệu.',
      passwords:
        'Cho mọi người đặt mật khẩu mới: in phiếu mới ở Cài đặt › Cán bộ. Nếu văn phòng chưa dùng mật khẩu chung, từng người bấm “Đổi mật khẩu” ở mọi máy mình dùng.',
      keep: 'Đừng cắt máy cũ khỏi hệ thống, vì máy được khôi phục sẽ bị cắt theo. Cũng đừng bật lại máy cũ.',
      restore:
        'Cài Vùng Xa lên máy mới, không lập văn phòng. Khôi phục bằng lệnh sau, rồi khởi động Vùng Xa. Nếu máy cũ chưa được bảo vệ, thêm --identity và tệp khóa khôi phục. Nếu máy hiện bảng chọn, chọn “Khôi phục từ bản sao lưu”.',
      rejoin: 'Nếu bản sao lưu có từ trước khi tham gia tỉnh, gõ lại mã cũ ở Cài đặt › Kết nối với tỉnh.',
      letter: 'Tỉnh in thư mời có mã mới và gửi cho xã.',
      found: 'Cài Vùng Xa lên máy mới và gõ thư mời ngay ở trang đầu. Đừng khôi phục bản sao lưu.',
      certify:
        'Tỉnh bấm “Chứng nhận” ở trang Mời các xã. Hồ sơ tự về máy mới, và các máy khác trong cùng mạng tự kết nối lại.',
      officers:
        'Ở Cài đặt › Cán bộ, in phiếu mới để mọi người đặt mật khẩu mới. Nếu máy cũ được đọc hồ sơ hạn chế, hãy đánh dấu máy mới và xin tỉnh cấp lại khóa.',
      rescue:
        'Nếu còn dữ liệu của máy cũ (chính máy đó, hoặc một bản đã khôi phục), lấy những việc chưa gửi bằng lệnh sau. Xem từng bảng trong tệp, Nhập từ Excel ở máy mới và đính kèm lại các tệp. Sau đó xóa tệp và thư mục đó.',
      retire:
        'Sau cùng, khi các máy khác đã gửi hết dữ liệu, loại máy cũ khỏi văn phòng. Máy mới có thể trùng tên: ở trang của tỉnh, máy cũ là máy được chứng nhận trước.',
      add: 'Ở máy chính, mở Cài đặt › Các máy, bấm “Thêm máy” và gõ mã đang hiện trên máy mới. Hồ sơ tự chép sang.',
      foundAlone:
        'Cài Vùng Xa lên máy mới và lập văn phòng mới, không khôi phục. Thêm lại cán bộ, thôn và các cài đặt.',
      moveAll:
        'Lấy mọi hồ sơ ra khỏi bản sao lưu bằng các lệnh sau. Ở máy mới, Nhập từ Excel từng bảng và đính kèm lại các tệp. Lịch sử sửa không được chuyển sang. Nếu có khoản hoàn tiền, hãy ghi lại theo refunds.xlsx.',
      nothingLeft: 'Không nơi nào còn giữ hồ sơ cũ. Hãy nhập lại từ sổ giấy hoặc từ các tệp đã xuất.',
      addAgain:
        'Ở từng máy khác, đóng Vùng Xa và đổi tên thư mục dữ liệu. Rồi mở lại và thêm vào văn phòng như máy mới. Máy nào chưa làm thì chưa đồng bộ được với văn phòng mới, và vẫn cho máy cũ kết nối.',
      finish:
        'Ở Cài đặt › Sao lưu, xem máy mới đã tự sao lưu hằng ngày chưa. Nếu là máy không có màn hình và đã bật bảo vệ, hãy tạo khóa mới cho máy.',
      unsent:
        'Lấy lại những việc chưa tới tỉnh. Ở các máy khác, những việc này nằm ở trang “Hôm nay”. Từ bản sao lưu, lấy ra bằng các lệnh sau rồi Nhập từ Excel ở máy mới.',
      refound:
        'Chọn một máy còn lại làm máy chính của văn phòng mới, giữ nguyên hồ sơ, tệp và cán bộ. Văn phòng mới không chấp nhận máy cũ và khóa cũ.',
    },
  },
})
