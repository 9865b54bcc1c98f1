import { defineTexts } from '../../base/i18n/catalogue'
import { restrictedFirstTexts } from './texts.first'

export const restrictedTexts = defineTexts({
  restricted: {
    machine: 'Máy',
    thisMachine: '{{name}} (máy này)',
    reads: 'Hồ sơ hạn chế',
    actions: 'Thao tác',
    everything: 'Đọc được, vì chưa mã hóa',
    marked: 'Đọc được',
    someKeys: 'Đã đánh dấu, còn chờ khóa của hồ sơ cũ',
    unmarked: 'Không đọc được',
    mark: 'Đánh dấu…',
    confirm: 'Cấp khóa…',
    unmark: 'Bỏ đánh dấu…',
    markTitle: 'Đánh dấu {{name}}',
    markSubmit: 'Đánh dấu máy này',
    markEffect:
      'Ai giữ máy này sẽ đọc được mọi hồ sơ hạn chế người xem, cả hồ sơ cũ. Ai mở được một bản sao lưu trước đây của máy cũng vậy. Chỉ chọn máy của lãnh đạo hoặc máy đặt trong phòng có khóa. Lãnh đạo sẽ được báo.',
    markFirst:
      'Việc này bật mã hóa, và không tắt lại được. Các máy khác sẽ không đọc được hồ sơ hạn chế nữa, và không ai tìm được theo tên hay nội dung.',
    markProvince: 'Máy này sẽ nhận khóa của mọi hồ sơ hạn chế của xã. Hãy gọi cho lãnh đạo xã để xác nhận trước.',
    unmarkTitle: 'Bỏ đánh dấu {{name}}',
    unmarkSubmit: 'Bỏ đánh dấu',
    unmarkEffect:
      'Sau khi các máy khác đồng bộ, máy này sẽ không đọc được nội dung mới ghi ở các máy đó. Nội dung cũ thì người giữ máy có thể đã chép lại. Lãnh đạo sẽ được báo.',
    which: 'Máy nào được đọc đơn tố cáo?',
    choice: { main: 'Máy chính này', both: 'Cả máy này và máy mới', new: 'Chỉ máy mới' },
    choiceHint: {
      main: 'Khi máy mới đặt ở quầy hoặc do cán bộ khác dùng.',
      both: 'Khi máy mới là của lãnh đạo. Hỏng một máy vẫn còn khóa ở máy kia.',
      new: 'Khi máy mới là của lãnh đạo, còn máy này nhiều người dùng. Tỉnh giữ khóa dự phòng.',
    },
    choiceEffect:
      'Các máy khác vẫn ghi được đơn, nhưng ghi xong thì không đọc lại được tên người gửi, nội dung và tệp. Lãnh đạo xem và giao đơn ở máy được chọn, và tìm đơn theo số. Sau này đổi máy được, nhưng không tắt được mã hóa.',
    choiceCost: 'Máy được chọn không nhận mật khẩu chung hay phiếu. Ai làm việc ở đó cần một mật khẩu riêng.',
    goOn: 'Tiếp tục',
    mainMarked:
      'Máy này nay được đọc đơn tố cáo. Ai chưa có mật khẩu riêng ở đây cần một mã đăng nhập. Mã cho người khác lấy ở Cài đặt › Cán bộ.',
    off: 'Chưa đánh dấu máy nào',
    offHint:
      'Hồ sơ hạn chế người xem chỉ được ẩn trên trang. Dữ liệu vẫn nằm trên mọi máy, nên ai giữ máy vẫn có cách đọc được.',
    lost: 'Không còn máy được đánh dấu',
    lostHint:
      'Hãy đánh dấu một máy khác. Khóa của hồ sơ cũ do tỉnh cấp lại, hoặc nằm trong bản sao lưu của máy đã mất.',
    alone: 'Chỉ {{name}} giữ khóa',
    aloneHint:
      'Nếu máy đó hỏng hoặc mất mà không có bản sao lưu thì không ai đọc được các hồ sơ này nữa. Hãy sao lưu máy đó hằng ngày, và đánh dấu thêm một máy hoặc kết nối với tỉnh.',
    keysDue:
      'Máy đang chờ sẽ nhận được khóa sau khi máy giữ khóa đồng bộ. Nếu máy giữ khóa đã mất, hãy nhờ người quản trị của tỉnh cấp khóa.',
    province: 'Máy chủ của tỉnh cũng giữ khóa, và cấp lại được khi các máy được đánh dấu bị mất.',
    regrant: 'Cấp lại khóa hồ sơ hạn chế',
    noOffice:
      'Không có xã nào cần cấp lại khóa. Xã chỉ có tên ở đây khi mọi máy được đọc hồ sơ hạn chế của xã đã bị cắt khỏi hệ thống.',
    exposed: '{{count}} hồ sơ hạn chế còn nội dung chưa mã hóa trên máy này',
    exposedHint: 'Một máy được đánh dấu sẽ mã hóa các hồ sơ này khi đã nhận đủ hồ sơ và các tệp kèm theo.',
  },
  slips: {
    marked: {
      before:
        'Máy đã đánh dấu không nhận mật khẩu chung hay phiếu. Ai làm việc ở đó cần một mã đăng nhập để đặt mật khẩu riêng của máy.',
      title: 'Đã đánh dấu {{name}}',
      next: 'Hãy để lãnh đạo dùng mã ở máy đó trước khi tắt máy; nếu chưa ai có mật khẩu riêng ở đó, chỉ tờ khôi phục mới mở lại được. Mã cho người khác lấy ở Cài đặt › Cán bộ.',
    },
  },
}).including(restrictedFirstTexts)
