// The monthly allowance of mobile data.
export const allowanceVi = {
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
  forgets: 'Bỏ hạn mức sẽ xóa cả số đã dùng tháng này ({{used}}). Muốn giữ số này, hãy tăng hạn mức thay vì để trống.',
  roundTrip: 'Để nhận tệp bằng USB: ghi USB ở xã trước, mang lên tỉnh để nhận và ghi, rồi mang về xã.',
  unsent: '{{n}} tệp đính kèm đang chờ vì hạn mức dữ liệu di động.',
  addressee: 'Tệp đính kèm có thể chưa tới xã vì hạn mức dữ liệu di động.',
  fileWaits: 'chờ tháng sau hoặc USB',
  fileUnsent: 'Tệp này chưa tới tỉnh. Xã đã dùng gần hết hạn mức dữ liệu di động, nên tệp chờ tháng sau hoặc USB.',
  fileAbsent:
    'Tệp này chưa có trên máy này. Xã đã dùng gần hết hạn mức dữ liệu di động, nên tệp chờ tháng sau hoặc USB.',
  officeShort: 'tệp chờ vì hạn mức dữ liệu',
  office:
    'Xã báo đã dùng gần hết hạn mức dữ liệu di động, nên tệp đính kèm và bản cập nhật chờ tháng sau hoặc USB. Hồ sơ và báo cáo không phải chờ.',
}

export const allowanceEn: typeof allowanceVi = {
  title: 'Mobile data',
  set: 'Set the allowance',
  none: 'No allowance is set. If this machine reaches the province with a SIM card, enter what it may use in a month.',
  about: 'When 90 % of the allowance is used, attachments and updates wait. Records and reports are always sent.',
  used: 'About {{used}} of {{limit}} MB is used. The count starts again on {{day}}.',
  low: 'Attachments and updates wait until {{day}}. If they are needed sooner, use a USB drive or raise the allowance. Records and reports don’t wait.',
  mainLow:
    'The main machine has reported that its allowance is low, so attachments and updates wait for the next month or a USB drive. Records and reports don’t wait.',
  uploads: 'Files to send to the province: {{n}} ({{size}}).',
  downloads: 'Files to fetch from the province: {{n}}.',
  update: 'An update has yet to be fetched.',
  fields: { limit: 'Allowance for a month (MB)', day: 'Day on which the plan renews', used: 'Used this month (MB)' },
  hints: {
    limit: '1 GB is 1024 MB. Leave it empty for no limit.',
    day: 'A day of the month, from 1 to 28. If the plan renews on the 29th, 30th or 31st, enter 1.',
    used: 'Fill this in only to correct the count by your provider’s.',
  },
  range: 'Enter a whole number from {{min}} to {{max}}, without points or commas.',
  forgets:
    'Removing the allowance also forgets this month’s count ({{used}}). To keep it, raise the allowance instead.',
  roundTrip:
    'To fetch files by USB drive, write it at the office first, have the province read and write it, and bring it back.',
  unsent: 'Attachments that wait for the allowance of mobile data: {{n}}.',
  addressee: 'The attachments may still be waiting for the commune’s allowance of mobile data.',
  fileWaits: 'waits for next month or a USB drive',
  fileUnsent:
    'This file isn’t at the province yet. The commune’s allowance of mobile data is low, so it waits for the next month or a USB drive.',
  fileAbsent:
    'This file isn’t on this machine yet. The commune’s allowance of mobile data is low, so it waits for the next month or a USB drive.',
  officeShort: 'files wait for the data allowance',
  office:
    'The commune has reported that its allowance of mobile data is low, so attachments and updates wait for the next month or a USB drive. Records and reports don’t wait.',
}
