import { defineTexts } from '../../base/i18n/catalogue'

export const rulesFirstTexts = defineTexts({
  care: {
    promised: 'Hồ sơ phải dời ngày hẹn vì ngày nghỉ này ({{count}})',
    promisedHow: 'Hãy gọi báo người dân. Lý do và ngày hẹn cũ được ghi vào từng hồ sơ.',
    promisedFor: 'Đã hẹn',
    promisedNew: 'Ngày mới',
    redate: 'Dời {{count}} ngày hẹn',
    redated: 'Đã dời ngày hẹn.',
    nonePromised: 'Không có ngày hẹn nào phải dời vì ngày này.',
  },
  rules: {
    title: 'Quy định',
    titleOffice: 'Quy định của tỉnh',
    menuHint: 'Thủ tục, thời hạn, phí, lịch, mẫu phiếu',
    workingHours: 'giờ làm việc',
    since: 'từ {{day}}',
    kind: {
      own_procedures: 'Thủ tục, thời hạn và lệ phí',
      office_days: 'Ngày nghỉ, làm bù',
      office_hours: 'Giờ làm việc',
      terms: 'Thời hạn của các sổ',
      copy_fees: 'Phí chứng thực bản sao',
      attestation_fees: 'Phí chứng thực chữ ký, giao dịch',
      attestation_wordings: 'Lời chứng',
      pension_rules: 'Trợ cấp hưu trí xã hội',
      slip_forms: 'Mẫu phiếu',
      code_items: 'Bổ sung danh mục',
    },
  },
})
