// Whose office or server is being founded: the State's, the Party's or the Fatherland Front's.
import { NativeSelect } from '@mantine/core'
import { useWords } from '../../../base/i18n'
import { useDraft } from './draft'
import { setupTexts } from './texts'

const bodies = ['state', 'party', 'front'] as const

/** The body that an office's code belongs to. */
export const bodyOf = (code: string) => code.split('/')[1] ?? 'state'

/** Returns the code of the chosen body's office or server in a place. It is empty until both are chosen. */
export function useCodeIn(place: string): string {
  const [body] = useDraft('body')
  if (place === '' || body === '') return ''
  return body === 'state' ? place : `${place}/${body}`
}

/**
 * It has no default, because a wrong body can't be changed afterwards. `addressee` is the code of the office that a
 * letter is for, which leaves no choice.
 */
export function BodyField({ addressee, tried }: { addressee?: string | undefined; tried: boolean }) {
  const { t } = useWords(setupTexts)
  const [chosen, setBody] = useDraft('body')
  const body = addressee === undefined ? chosen : bodyOf(addressee)
  return (
    <NativeSelect
      label={t('setup.body')}
      name="body"
      value={body}
      disabled={addressee !== undefined}
      onChange={(event) => setBody(event.currentTarget.value)}
      error={tried && body === '' ? t('setup.bodyNeeded') : undefined}
      data={[
        { value: '', label: t('setup.chooseBody'), disabled: true },
        ...bodies.map((value) => ({ value, label: t(`setup.bodies.${value}`) })),
      ]}
    />
  )
}
