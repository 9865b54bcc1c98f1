import { defineTexts } from '../../base/i18n/catalogue'

export const exportsTexts = defineTexts({
  deleted: { device: 'Máy' },
  sheets: {
    deleted: '{{register}} đã xóa',
    remark: 'Ghi chú',
    code: 'Mã',
    phone: 'Số điện thoại',
    status: 'Trạng thái',
  },
})
