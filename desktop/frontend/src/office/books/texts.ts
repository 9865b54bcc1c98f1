import { defineTexts } from '../../base/i18n/catalogue'
import { booksFirstTexts } from './texts.first'

export const booksTexts = defineTexts({
  books: {
    back: 'Danh sách',
    year: 'Năm',
    total: 'Năm {{year}} có {{n}} mục.',
    running: 'Hết năm, lãnh đạo mới khóa sổ được.',
    open: 'Lãnh đạo chưa khóa sổ.',
    none: 'Không có mục nào để hiện.',
    restricted: '{{n}} mục hạn chế người xem được tính vào tổng số, nhưng không hiện, không in và không xuất.',
    print: 'In sổ',
    folder: 'Tải thư mục lưu trữ',
    missing:
      'Thư mục thiếu {{n}} tệp mà máy này chưa có hoặc bị hỏng; mục lục ghi tên từng tệp. Hãy đồng bộ rồi tải lại.',
    closedBy: '{{leader}} khóa ngày {{day}}, khi sổ có {{n}} mục.',
    wereUnheard: 'Máy chưa đồng bộ khi đó: {{names}}.',
    waiting: 'Chờ lãnh đạo xác nhận',
    anEntry: 'Một mục',
    toInbox: 'Xem và xác nhận',
    events: 'Các lần khóa, mở và xác nhận',
    when: 'Lúc',
    leader: 'Lãnh đạo',
    what: 'Việc',
    action: { close: 'Khóa sổ', accept: 'Xác nhận và khóa mục' },
  },
}).including(booksFirstTexts)
