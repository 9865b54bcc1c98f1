// The button that dials a commune.
import { Button } from '@mantine/core'
import { useWords } from '../../base/i18n'
import { watchTexts } from './texts'

/** An office may have typed two numbers, or words beside one. Only the first number is dialled. */
const dialled = (phone: string) => /\+?\d{3,}/.exec(phone.replace(/ - (?=0)/g, '/').replace(/[\s.()-]/g, ''))?.[0] ?? ''

/** It draws nothing without a number. `short` leaves the number out of its label. */
export function CallButton({ phone = '', short = false }: { phone: string | undefined; short?: boolean }) {
  const { t } = useWords(watchTexts)
  if (phone === '') return null
  return (
    <Button component="a" variant="default" href={`tel:${dialled(phone)}`}>
      {short ? t('attention.call') : t('offices.call', { phone })}
    </Button>
  )
}
