import { defineTexts } from '../../base/i18n/catalogue'
import { allowanceFirstTexts } from './texts.first'

export const allowanceTexts = defineTexts({
  allowance: {
    title: 'Dữ liệu di động',
    set: 'Đặt hạn mức',
    none: 'Chưa đặt hạn mức. Nếu máy này kết nối với tỉnh bằng SIM, hãy nhập dung lượng được dùng mỗi tháng.',
    about: 'Khi đã dùng 90 % hạn mức, tệp đính kèm và bản cập nhật sẽ chờ. Hồ sơ và báo cáo luôn được gửi.',
    used: 'Đã dùng khoảng {{used}} trong {{limit}} MB. Tính lại từ ngày {{day}}.',
    low: 'Tệp đính kèm và bản cập nhật chờ đến ngày {{day}}. Nếu cần sớm hơn, hãy chuyển bằng USB hoặc tăng hạn mức. Hồ sơ và báo cáo không phải chờ.',
    mainLow:
      'Máy chính báo đã dùng gần hết hạn mức dữ liệu, nên tệp đính kèm và bản cập nhật chờ tháng sau hoặc USB. Hồ sơ và báo cáo không phải chờ.',
    uploads: 'Tệp chờ gửi lên tỉnh: {{n}} ({{size}}).',
    downloads: 'Tệp chờ nhận từ tỉnh: {{n}}.',
    update: 'Có bản cập nhật chờ tải về.',
    fields: { limit: 'Hạn mức mỗi tháng (MB)', day: 'Ngày gia hạn gói cước', used: 'Đã dùng tháng này (MB)' },
    hints: {
      limit: '1 GB là 1024 MB. Để trống nếu không giới hạn.',
      day: 'Ngày trong tháng, từ 1 đến 28. Nếu gói cước gia hạn ngày 29, 30 hoặc 31, hãy nhập 1.',
      used: 'Chỉ nhập khi muốn sửa theo số của nhà mạng.',
    },
    range: 'Hãy nhập số nguyên từ {{min}} đến {{max}}, không có dấu chấm hay dấu phẩy.',
    forgets:
      'Bỏ hạn mức sẽ xóa cả số đã dùng tháng này ({{used}}). Muốn giữ số này, hãy tăng hạn mức thay vì để trống.',
  },
}).including(allowanceFirstTexts)
