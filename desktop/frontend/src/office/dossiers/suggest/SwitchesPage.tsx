// The settings' switch for each kind of suggestion. They hold for the whole office.
import { Checkbox } from '@mantine/core'
import { useSendOnce } from '../../../base/api/idempotency'
import { useApi, useWrite } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Part } from '../../../base/ui/Part'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import css from './ai.module.css'
import { useDelays } from './Delay'
import { fields, switchesRegister, useSwitches } from './switches'
import { suggestTexts } from './texts'

export function SwitchesPage() {
  const { t, label } = useWords(suggestTexts)
  const api = useApi()
  const once = useSendOnce()
  const { register, record, error, known, isOn } = useSwitches()
  const turn = useWrite([], (values: Record<string, boolean>) =>
    record === undefined
      ? once(values, (key) => api.create(switchesRegister, values, key))
      : api.change(switchesRegister, record.id, { version: record.version, values }),
  )
  const delays = useDelays([])
  const problem = turn.error ?? error
  return (
    <Part title={t('settings.suggestions')} hint={t('settings.suggestionsHint')} narrow>
      {problem !== null && <ProblemNote error={problem} />}
      <div className={css.switches}>
        {register?.fields
          .filter(({ name, retired }) => Object.values<string>(fields).includes(name) && !retired)
          .map((field) => (
            <Checkbox
              key={field.name}
              role="switch"
              disabled={!known}
              label={label(field.label)}
              description={[
                field.hint && label(field.hint),
                field.name === fields.late &&
                  delays &&
                  (delays.silent === null ? t('ai.late.learned') : label(delays.silent)),
              ]
                .filter(Boolean)
                .join('. ')}
              checked={isOn(field.name)}
              onChange={(event) => {
                if (!turn.isPending) turn.mutate({ [field.name]: event.currentTarget.checked })
              }}
            />
          ))}
      </div>
    </Part>
  )
}
