import { defineTexts } from '../../base/i18n/catalogue'
import { membersFirstTexts } from './texts.first'

export const membersTexts = defineTexts({
  members: {
    machine: 'Máy chủ',
    here: 'máy này',
    state: 'Tình trạng',
    lines: 'Số máy xã đang kết nối',
    program: 'Phiên bản',
    states: {
      leads: 'Điều phối',
      serves: 'Đang phục vụ',
      waits: 'Chờ các máy khác',
      filling: 'Đang lấy lại dữ liệu',
      full: 'Ổ đĩa đầy hoặc lỗi',
      away: 'Không phản hồi',
      joins: 'Đang được thêm',
      leaves: 'Đang được gỡ',
    },
    group: {
      alone: 'Tỉnh có một máy chủ. Nếu máy này hỏng, các xã vẫn làm việc nhưng không gửi được dữ liệu.',
      whole: 'Mọi máy chủ đều làm việc.',
      changing: 'Một máy đang được thêm hoặc bỏ. Đừng tắt máy nào.',
      short: 'Có máy chủ không làm việc. Các máy khác vẫn phục vụ các xã.',
      full: 'Ổ đĩa đầy hoặc lỗi nên tạm ngừng nhận dữ liệu. Hãy dọn chỗ hoặc nhờ kiểm tra ổ; máy chủ sẽ tự chạy tiếp.',
      lost: 'Máy này không thấy đa số máy chủ, nên tạm ngừng nhận dữ liệu. Các xã vẫn giữ những gì đã lưu.',
      removed: 'Máy này không còn là máy chủ của tỉnh. Hãy dừng chương trình và xóa thư mục dữ liệu.',
    },
    last: 'Hỏng thêm một máy là tỉnh ngừng nhận.',
    differ: 'Các máy chạy bản khác nhau. Hãy cập nhật lần lượt từng máy.',
    toCentre: 'Gõ mã mới',
    it: 'máy đó',
    since:
      'Nếu máy này từ bản sao lưu, hoặc đã vắng một thời gian: hãy làm lại những lần cắt máy, mời xã và thu hồi mã truy cập từ đó đến nay. Bản sao lưu không có mã truy cập và bản phát hành.',
    folder: 'THƯ_MỤC',
    name: 'TÊN',
    code: 'MÃ',
    backups: 'NƠI_SAO_LƯU',
    key: 'KHÓA_KHÔI_PHỤC',
    add: {
      title: 'Thêm một máy chủ',
      code: 'Trên máy này, lấy mã. Lệnh hỏi câu mật khẩu của khóa tỉnh.',
      join: 'Trên máy mới, gõ mã đó.',
      run: 'Chạy máy mới. Nó tự lấy dữ liệu, và các xã tự biết địa chỉ của nó. Hãy thêm cho đủ ba máy: hai máy không an toàn hơn một.',
      password:
        'Đăng nhập ở máy mới bằng mật khẩu đang dùng. Các máy chủ dùng chung mật khẩu khi tất cả đã được cập nhật.',
    },
    replace: {
      title: 'Nếu một máy chủ không làm việc',
      back: 'Bật lại, nối lại mạng, hoặc dọn ổ đĩa của nó. Nó tự lấy phần còn thiếu.',
      remove: 'Nếu {{name}} đã mất hẳn, hãy bỏ máy đó, rồi thêm một máy mới.',
    },
    recover: {
      title: 'Nếu đa số máy chủ đã mất',
      back: 'Trước hết hãy thử bật lại các máy kia, và mở trang này ở đó: có thể chỉ máy này bị đứt mạng.',
      off: 'Nếu chúng đã mất hẳn, hãy chắc rằng không máy nào tự bật lại.',
      alone: 'Tiếp tục chỉ với máy này. Lệnh hỏi câu mật khẩu của khóa tỉnh.',
      again: 'Các xã tự gửi lại những gì máy này thiếu. Rồi thêm máy mới cho đủ ba.',
    },
    restore: {
      title: 'Nếu mọi máy chủ đã mất',
      from: 'Khôi phục bản sao lưu mới nhất của một máy chủ, trên một máy có địa chỉ cũ của nó.',
      run: 'Chạy nó, và mở trang này ở đó.',
      alone: 'Nếu trang đó báo không thấy đa số, hãy tiếp tục chỉ với máy ấy. Các xã tự gửi lại hồ sơ.',
    },
  },
}).including(membersFirstTexts)
