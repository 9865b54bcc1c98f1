import { defineTexts } from '../../base/i18n/catalogue'

export const firewallTexts = defineTexts({
  firewall: {
    closed:
      'Tường lửa của Windows có thể chặn các máy khác của văn phòng, ngay bây giờ hoặc sau lần cập nhật tới. Chỉ cần mở một lần, và chỉ cho mạng nội bộ. Windows sẽ hỏi quyền quản trị máy tính.',
    blocked:
      'Tường lửa của Windows đang chặn Vùng Xa, nên các máy khác có thể không kết nối được với máy này. Hãy mở cho mạng nội bộ. Windows sẽ hỏi quyền quản trị máy tính.',
    asking: 'Hãy trả lời câu hỏi của Windows. Nếu không thấy, bấm biểu tượng đang nhấp nháy trên thanh tác vụ.',
    declined: 'Tường lửa chưa được mở. Hãy nhờ người có mật khẩu quản trị máy tính này bấm lại.',
    failed:
      'Chưa mở được tường lửa. Hãy nhờ người quản trị mạng bỏ chặn Vùng Xa và mở cho mạng nội bộ các cổng {{ports}}.',
    open: 'Mở tường lửa',
  },
})
