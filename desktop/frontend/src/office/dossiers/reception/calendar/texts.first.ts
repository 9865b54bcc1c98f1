import { defineTexts } from '../../../../base/i18n/catalogue'

export const calendarFirstTexts = defineTexts({
  settings: {
    calendar: 'Ngày nghỉ, ngày làm bù',
    calendarHint: 'Lịch chung cả nước, của tỉnh và của cơ quan. Hạn trả hồ sơ được tính theo lịch này.',
    hours: 'Giờ làm việc',
    hoursHint: 'Hạn trả hồ sơ được tính theo giờ làm việc.',
    keywords: { hours: 'giờ hành chính, mở cửa, thứ Bảy, mùa hè, mùa đông', calendar: 'nghỉ Tết, nghỉ lễ' },
    state: { noDayOff: 'Chưa có lịch nghỉ sắp tới' },
  },
  hours: {
    weekday1: 'thứ Hai',
    weekday2: 'thứ Ba',
    weekday3: 'thứ Tư',
    weekday4: 'thứ Năm',
    weekday5: 'thứ Sáu',
    weekday6: 'thứ Bảy',
    weekday7: 'Chủ nhật',
    range: '{{first}} đến {{last}}',
    and: 'và',
  },
})
