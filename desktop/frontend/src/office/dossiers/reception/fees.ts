// A procedure's fees in words.
import type { Procedure } from '../../../base/api/types'
import type { Translate } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import type { receptionTexts } from './texts'

export function feeText(procedure: Procedure | undefined, t: Translate<typeof receptionTexts>): string {
  const fees = procedure?.fees ?? []
  if (fees.every(({ amount, text }) => amount === 0 && text === '')) return t('reception.free')
  const much = (amount: number | null, text: string) =>
    text !== ''
      ? text
      : amount === null
        ? t('reception.feeOfProvince')
        : amount === 0
          ? t('reception.free').replace('.', '')
          : `${amount.toLocaleString('vi')} đ`
  return fees
    .map((fee) => ({ ...fee, when: procedureText(fee.when) }))
    .map(({ when, amount, text }) =>
      when === '' || when.endsWith(much(amount, text)) ? when || much(amount, text) : `${when}: ${much(amount, text)}`,
    )
    .join(' · ')
}
