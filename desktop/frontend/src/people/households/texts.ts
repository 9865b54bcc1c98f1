import { defineTexts } from '../../base/i18n/catalogue'

export const householdsTexts = defineTexts({
  sheets: { ofPerson: 'Việc của một công dân' },
  person: {
    open: 'Đang làm',
    done: 'Đã xong',
    nothing: 'Không có.',
    born: 'sinh {{born}}',
    page: 'Mọi việc của người này',
  },
  reception: {
    sharedNumber: 'Số {{number}} cũng được ghi cho người có tên khác:',
    sharedNumberHint: 'Hãy so lại họ tên và số với thẻ căn cước. Khi tên còn khác nhau, máy coi đây là hai người.',
  },
})
