import { defineTexts } from '../../../base/i18n/catalogue'

export const householdsTexts = defineTexts({
  sheets: { ofPerson: 'Việc của một công dân' },
  adding: {
    households: 'Thêm hộ',
    residents: 'Thêm nhân khẩu',
    payments: 'Thêm người được chi trả',
    poverty_reviews: 'Thêm kết quả rà soát',
    noHousehold: 'Mục thêm ở đây không thuộc hộ nào. Muốn thêm cho một hộ, hãy mở hộ đó và bấm {{button}}.',
    findHousehold: 'Tìm hộ',
  },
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
