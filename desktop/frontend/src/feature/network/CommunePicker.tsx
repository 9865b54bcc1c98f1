import { useWords } from '../../base/i18n'
import { ManyChoices } from '../../base/ui/ManyChoices'
import { useJoined } from './useJoined'
import { networkTexts } from './texts'

type Props = { value: string[]; onChange: (codes: string[]) => void; label?: string }

/** Chooses communes by a few letters of their names. Choosing none means all, here and in the API. */
export function CommunePicker({ value, onChange, label }: Props) {
  const { t } = useWords(networkTexts)
  const joined = useJoined().data ?? []
  return (
    <ManyChoices
      label={label ?? t('picker.label')}
      description={
        value.length === 0
          ? t('picker.all', { n: joined.length })
          : t('picker.some', { n: value.length, of: joined.length })
      }
      placeholder={t('picker.type')}
      nothingFoundMessage={t('picker.nothing')}
      data={joined.map(({ code, name }) => ({ value: code, label: name }))}
      value={value}
      onChange={onChange}
      hidePickedOptions
      openOnFocus={false}
    />
  )
}
