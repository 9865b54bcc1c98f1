import { defineTexts } from '../../../base/i18n/catalogue'
import { redatingFirstTexts } from './texts.first'

export const redatingTexts = defineTexts({
  redating: {
    lead: 'Sửa ngày thì hạn được tính lại. Số đã cấp và phiếu đã in vẫn giữ nguyên.',
    none: 'Không có ngày nào cần xem lại.',
    onlyLeaders: 'Chỉ lãnh đạo mới quyết định các ngày này.',
    more: 'Còn mục khác, sẽ hiện ra khi bạn quyết định xong các mục này.',
    wrong: 'Ghi lúc đồng hồ sai',
    wrongHint: 'Ngày giờ của máy đã được sửa sau đó. Ngày đề nghị tính theo lần sửa ấy.',
    set_back: 'Ghi sau khi có người lùi ngày giờ',
    set_backHint:
      'Chưa máy nào xác nhận giờ mới là đúng. Hãy đối chiếu với giấy tờ, và giữ nguyên nếu ngày đã ghi là đúng.',
    possible: 'Có thể ghi sai ngày',
    possibleHint:
      'Ngày giờ của máy đã được sửa sau đó, nhưng không rõ lúc ghi có sai không. Hãy đối chiếu với giấy tờ.',
    doubted: 'Ghi lúc ngày giờ chưa chắc đúng',
    doubtedHint: 'Sẽ có ngày đề nghị khi có người xác nhận ngày giờ trên máy đã ghi.',
    record: 'Mục',
    savedBy: 'Người ghi · máy',
    dates: 'Đã ghi → đề nghị',
    deadline: 'Hạn',
    unchanged: 'không đổi',
    estimated: 'Ngày đề nghị là ước tính.',
    turnsLate: 'Sẽ tính là trễ hạn.',
    selectAll: 'Chọn tất cả',
    accept: 'Sửa theo đề nghị ({{n}})',
    keep: 'Giữ nguyên…',
    keepTitle: 'Giữ nguyên ngày của {{n}} mục?',
    keepHint: 'Các mục này sẽ rời danh sách, và vẫn được tính theo ngày đã ghi.',
    keepConfirm: 'Giữ nguyên',
    other: 'Ghi ngày khác…',
    otherTitle: 'Ghi ngày khác cho {{n}} mục',
    otherHint: 'Các ngày còn lại của những mục đã chọn cũng dời theo chừng ấy.',
    noMoment: 'Hãy ghi ngày và giờ, ví dụ 30/12/2026 08:15.',
    decided: 'Đã quyết định {{n}} mục.',
    refused: '{{n}} mục chưa sửa được. Lý do ghi ở từng dòng.',
  },
}).including(redatingFirstTexts)
