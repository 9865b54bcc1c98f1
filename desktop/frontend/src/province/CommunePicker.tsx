import { MultiSelect } from '@mantine/core'
import { useWords } from '../i18n'
import { useJoined } from './useJoined'

type Props = { value: string[]; onChange: (codes: string[]) => void; label?: string }

/** Chooses communes by a few letters of their names. Choosing none means all, here and in the API. */
export function CommunePicker({ value, onChange, label }: Props) {
  const { t } = useWords()
  const joined = useJoined().data ?? []
  return (
    <MultiSelect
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
      searchable
      selectFirstOptionOnChange
      hidePickedOptions
      openOnFocus={false}
    />
  )
}
