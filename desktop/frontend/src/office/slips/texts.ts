import { defineTexts } from '../../base/i18n/catalogue'

export const slipsTexts = defineTexts({ reception: { slips: 'Phiếu đã lập', printAgain: 'In lại' } })
