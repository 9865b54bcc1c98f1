// Whose office or server is being founded: the State's, the Party's or the Fatherland Front's.
import { NativeSelect } from '@mantine/core'
import { useWords } from '../../base/i18n'
import { useDraft } from './draft'
import { setupTexts } from './texts'

/** Returns the code of the chosen body's office or server in a place. It is empty until there is a place. */
export function useCodeIn(place: string): string {
  const [body] = useDraft('body')
  return place === '' || body === '' ? place : `${place}/${body}`
}

/** `addressee` is the code of the office that a letter is for, which leaves no choice. */
export function BodyField({ addressee }: { addressee?: string | undefined }) {
  const { t } = useWords(setupTexts)
  const [body, setBody] = useDraft('body')
  return (
    <NativeSelect
      label={t('setup.body')}
      name="body"
      value={addressee === undefined ? body : (addressee.split('/')[1] ?? '')}
      disabled={addressee !== undefined}
      onChange={(event) => setBody(event.currentTarget.value)}
      data={[
        { value: '', label: t('setup.bodies.state') },
        { value: 'party', label: t('setup.bodies.party') },
        { value: 'front', label: t('setup.bodies.front') },
      ]}
    />
  )
}
