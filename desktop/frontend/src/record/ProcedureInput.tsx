// The procedure of a dossier, chosen as at the reception. Another one has other papers and another term: both are offered, and a person decides.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../api/queries'
import type { Collection, Values } from '../api/types'
import { inputId } from '../fields/FieldInput'
import { parseDateTime } from '../format/time'
import { useWords } from '../i18n'
import { ProcedureFinder } from '../reception/ProcedureFinder'
import { fields, papersToKeep, unlisted } from '../reception/state'
import { typeIn } from '../schema/draft'
import { splitLines } from '../schema/fields'
import { Note } from '../ui/Note'
import { likelyCase, useProcedure } from './MissingPapers'
import css from './record.module.css'
import type { FormState } from './useRecordForm'

type Props = { collection: Collection; form: FormState }

export function ProcedureInput({ collection, form }: Props) {
  const { t } = useWords()
  const [opened] = useState(() => ({
    code: form.typed(fields.code),
    due: form.typed(fields.due),
    missing: form.typed(fields.missing),
  }))
  const [asked, setAsked] = useState<string | null>(null)
  const code = form.typed(fields.code)
  const name = form.typed(fields.what)
  return (
    // What was typed and not chosen is no procedure: once the field is left, the one that holds stands there.
    <div onBlur={() => setAsked(null)}>
      <ProcedureFinder
        id={inputId(fields.code)}
        label={t('reception.procedure')}
        description={code === unlisted ? undefined : code}
        text={asked ?? (name === '' ? code : name)}
        onText={setAsked}
        onPick={(choice) => {
          setAsked(null)
          form.type(fields.code, choice.code === '' ? unlisted : choice.code)
          form.type(fields.what, choice.name)
        }}
        error={form.errors[fields.code] ?? form.errors[fields.what]}
      />
      {opened.code !== '' && code !== opened.code && <OtherTerms collection={collection} form={form} opened={opened} />}
    </div>
  )
}

function OtherTerms({ collection, form, opened }: Props & { opened: { due: string; missing: string } }) {
  const { t } = useWords()
  const api = useApi()
  const code = form.typed(fields.code)
  const procedure = useProcedure(code)
  const received = parseDateTime(form.typed(fields.received))
  const due = useQuery({
    queryKey: ['due', code, null, received],
    queryFn: () => api.due({ procedure: code, received_ms: Date.parse(received ?? '') }),
    enabled: code !== unlisted && received !== null,
  }).data
  const dates = typeIn(collection, (due?.values ?? {}) as Values)
  const until = dates[fields.due] ?? ''
  const held = splitLines(form.typed(fields.papers))
  const wanted =
    procedure === null
      ? []
      : papersToKeep(procedure, likelyCase(procedure, held)).filter((name) => !held.includes(name))
  const missing = wanted.join('\n')
  const write = (values: Record<string, string>) =>
    Object.entries(values).forEach(([name, text]) => form.type(name, text))
  return (
    <div className={css.offers}>
      <Note tone="wait" title={t('reception.otherProcedure')}>
        <p className={css.offer} data-offer="due">
          {until === opened.due
            ? t('reception.sameDue', { at: until })
            : until === ''
              ? t('reception.noNewDue', { was: opened.due })
              : t('reception.newDue', { at: until, was: opened.due === '' ? t('reception.noDue') : opened.due })}
          {until !== '' && until !== form.typed(fields.due) && (
            <Button variant="default" size="compact-sm" onClick={() => write(dates)}>
              {t('reception.takeDue')}
            </Button>
          )}
          {until !== '' && until === form.typed(fields.due) && until !== opened.due && <b>{t('reception.taken')}</b>}
        </p>
        {wanted.length > 0 && (
          <p className={css.offer} data-offer="papers">
            {t('reception.newPapers', { papers: wanted.join(', ') })}
            {missing === form.typed(fields.missing) ? (
              <b>{t('reception.taken')}</b>
            ) : (
              <Button variant="default" size="compact-sm" onClick={() => write({ [fields.missing]: missing })}>
                {t('reception.takePapers')}
              </Button>
            )}
          </p>
        )}
      </Note>
    </div>
  )
}
