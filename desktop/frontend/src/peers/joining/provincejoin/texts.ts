import { defineTexts } from '../../../base/i18n/catalogue'
import { provinceJoinFirstTexts } from './texts.first'

export const provinceJoinTexts = defineTexts({
  join: {
    title: 'Kết nối với tỉnh',
    hint: 'Kết nối văn phòng với máy chủ của tỉnh, bằng mã trên thư mời.',
    joined: 'Đã kết nối với {{province}}.',
    joinedHow:
      'Dữ liệu lưu ở đây tự gửi lên tỉnh khi có mạng. Nơi không có mạng thì chuyển bằng USB. Hồ sơ chưa tới tỉnh có ghi chú bên cạnh.',
    moved: 'Tỉnh gửi mã mới?',
    movedHow: 'Nếu tỉnh gửi thư mời mới cho văn phòng, hãy gõ mã trên thư. Máy chủ chỉ đổi địa chỉ thì không cần mã.',
    about: 'Gõ hoặc quét dòng mã trên thư mời của tỉnh. Máy, tên và mọi hồ sơ giữ nguyên.',
    code: 'Mã trên thư mời',
    codeHint: 'Cả địa chỉ, dấu gạch chéo và các chữ. Chữ hoa hay thường đều được.',
    submit: 'Kết nối với tỉnh',
    working: 'Đang kết nối…',
    cannot: 'Khóa của văn phòng không ở máy này. Hãy làm việc này trên máy chính của văn phòng, máy đã lập văn phòng.',
    cannotLost:
      'Nếu máy đó đã mất: gọi tỉnh xin thư mời mới, lập lại văn phòng trên một máy mới, rồi gõ mã ở đó. Hồ sơ đã tới tỉnh tự về.',
    waiting: 'Đang chờ tỉnh chấp nhận, từ {{since}}',
    noLine: 'Máy này không có mạng?',
    noLineHow: 'Cắm USB rồi bấm nút. Gửi USB lên tỉnh; khi USB về, cắm lại và bấm lần nữa.',
    path: 'Đường dẫn tới thư mục của USB',
    byPath: 'Ghi hoặc nhận qua USB',
    stick: 'Ghi hoặc nhận qua {{place}}',
    written: 'Đã ghi yêu cầu vào USB. Hãy gửi USB đến tỉnh, rồi cắm lại ở đây.',
    agree: 'Kết nối với {{province}}',
    decline: 'Không kết nối',
    stop: 'Bỏ mã này',
  },
  centre: {
    join: {
      title: 'Trung ương',
      hint: 'Trung ương chỉ nhận những gì nêu ở trang này, và không truy cập được hồ sơ của các xã.',
      joined: 'Tỉnh đã kết nối với {{province}}.',
      joinedHow: 'Khóa, các xã và mọi hồ sơ của tỉnh giữ nguyên.',
      moved: 'Trung ương gửi mã mới?',
      movedHow: 'Máy chủ trung ương đã đổi địa chỉ: gõ mã mới.',
      about: 'Gõ hoặc quét dòng mã trên thư mời của trung ương.',
      submit: 'Kết nối với trung ương',
      working: 'Đang kết nối…',
      waiting: 'Đang chờ trung ương chấp nhận, từ {{since}}',
    },
  },
}).including(provinceJoinFirstTexts)
