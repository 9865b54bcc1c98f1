import { defineTexts } from '../../../base/i18n/catalogue'
import { inboxFirstTexts } from './texts.first'

export const inboxTexts = defineTexts({
  inbox: {
    none: 'Không có việc nào cần xem.',
    noneOfKind: 'Không có việc nào thuộc loại này.',
    kinds: 'Loại việc',
    kind: {
      fork: 'Máy bị sao chép',
      refused: 'Không được nhận',
      edited: 'Sửa sau khi xóa',
      late: 'Sửa quá muộn',
      number: 'Trùng số',
      overfull: 'Hồ sơ quá đầy',
      conflict: 'Chưa khớp nhau',
    },
    toSettle: 'Cần chọn hoặc xác nhận',
    conflict: 'hai máy cùng sửa {{fields}} và ghi khác nhau. Cả hai nội dung đều còn.',
    overfull: 'đã có quá nhiều nội dung được lưu vào đây. Mọi lần lưu đều còn.',
    number:
      'số {{number}} trùng với một hồ sơ khác. Mở một trong hai hồ sơ, xóa trống ô số rồi lưu: máy sẽ cấp số mới.',
    edited: '{{by}} đã sửa lúc {{at}}, khi chưa biết {{who}} đã xóa mục này lúc {{deletedAt}}. Mục này đang bị ẩn.',
    editedOnly: '{{by}} đã sửa lúc {{at}}, khi chưa biết mục này đã bị xóa. Mục này đang bị ẩn.',
    late: 'Lúc {{at}}, {{by}} đã sửa một mục đã bị xóa hẳn, hoặc được lập trên một máy bị đưa về trạng thái cũ. Lần sửa này chưa được áp dụng. Nếu mục đó còn trong sổ, hãy sửa lại ở đó.',
    lateForgotten:
      'Có người sửa một mục đã bị xóa hẳn ở mọi máy. Nội dung sửa không còn ở máy này, nhưng tỉnh vẫn giữ.',
    fork: 'có hai bản dữ liệu khác nhau cùng mang tên máy này, do ổ đĩa bị sao chép hoặc máy chạy lại từ bản sao lưu cũ. Phát hiện lúc {{at}}. Không dữ liệu nào bị mất: cả hai bản đều được giữ và hiển thị.',
    forkReport:
      'Hãy tắt một trong hai máy và báo người quản trị của tỉnh; máy còn lại vẫn làm việc bình thường. Phần dữ liệu khác nhau chỉ được tính là tỉnh đã nhận sau khi tỉnh quyết định.',
    forkDecided: 'Tỉnh đã chọn bản chính thức. Nếu máy đó vẫn chạy ở hai nơi, hãy báo người quản trị của tỉnh.',
    twice:
      'máy này đang được dùng ở hai nơi (máy cũ vẫn chạy sau khi khôi phục sang máy mới, hoặc ổ đĩa bị sao chép); gần nhất là lúc {{at}}. Không dữ liệu nào bị mất, nhưng hai máy liên tục làm mất kết nối của nhau.',
    twiceReport:
      'Hãy tắt hẳn một trong hai máy và báo người quản trị của tỉnh. Khi chỉ còn một máy chạy, thông báo này tự mất sau một tuần.',
    forkUnknown: 'Máy chưa rõ tên',
    refused:
      '{{by}} đã lưu lúc {{at}}, nhưng {{peer}} không nhận: {{why}} Nội dung vẫn còn trên máy này; những việc khác vẫn được gửi.',
    hidden: '{{by}} đã lưu lúc {{at}}. {{why}}',
    settle: 'Xem và chọn',
    open: 'Xem',
    remake: 'Thêm mục mới từ nội dung này',
    dismiss: 'Đã xem, bỏ khỏi danh sách',
    dismissed: 'Đã bỏ khỏi danh sách của máy này. Nội dung đã lưu vẫn được giữ.',
  },
  cash: {
    paidAndDeleted: 'Đã thu {{amount}} đồng. Nếu vẫn xóa, khoản này không còn được cộng vào tiền thu trong ngày.',
  },
}).including(inboxFirstTexts)
