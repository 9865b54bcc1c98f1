// A question that has arisen because machines worked apart, with the decisions to choose from.
import { Button } from '@mantine/core'
import { useApi, useWrite } from '../../base/api/queries'
import type { OpenFinding, Schema, Value } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { focusHeading } from '../../base/ui/focus'
import { useNotice } from '../../base/ui/notices'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Link, paths } from '../../base/ui/router'
import css from './finding.module.css'
import { fieldText } from './said'
import { inboxCalls } from '../../office/registers/inbox/calls'
import { fieldsTexts } from '../fields/texts'
import { outgoingTexts } from '../../office/documents/outgoing/texts'
import { recordTexts } from './texts'

type Props = {
  schema: Schema
  finding: OpenFinding
  /** The record under which the finding stands. Its other records are linked. */
  under: { collection: string; id: string }
  readOnly: boolean
}

export function Finding({ schema, finding, under, readOnly }: Props) {
  const { t, label } = useWords(recordTexts)
  const api = useApi(inboxCalls)
  const notice = useNotice()
  const send = (choice: string) => api.settle(under.collection, under.id, { finding: finding.id, choice })
  const settle = useWrite([], send, {
    onSuccess: () => {
      notice(t('inbox.decided'))
      focusHeading()
    },
  })
  const others = finding.records.filter(({ id }) => id !== under.id)
  return (
    <div className={css.finding} data-finding={finding.kind}>
      <p>{label(finding.question)}</p>
      {others.map(({ collection, id, title, caption = title }) => (
        <Link key={id} to={paths.record(collection, id)}>
          {t('inbox.related', { title: caption })}
        </Link>
      ))}
      {settle.isError && <ProblemNote error={settle.error} title={t('problem.notSaved')} />}
      {finding.choices.map(({ id, text, values, refusal }) => (
        <div key={id} className={css.choice} data-choice={id}>
          <div>
            <b>{label(text)}</b>
            <Outcome schema={schema} of={finding.records[0]?.collection} values={values ?? {}} />
            {!readOnly && refusal !== undefined && <p className={css.refusal}>{label(refusal)}</p>}
          </div>
          {!readOnly && refusal === undefined && (
            <Button
              variant="default"
              // The second half of a double click would fall on the question that has moved up.
              onClick={({ detail }) => detail < 2 && !settle.isPending && settle.mutate(id)}
              aria-label={`${t('inbox.choose')}: ${label(text)}`}
            >
              {t('inbox.choose')}
            </Button>
          )}
        </div>
      ))}
    </div>
  )
}

function Outcome({ schema, of, values }: { schema: Schema; of: string | undefined; values: Record<string, unknown> }) {
  const { t, label, language } = useWords(fieldsTexts, recordTexts, outgoingTexts)
  const collection = schema.collections.find(({ id }) => id === of)
  return collection?.fields
    .filter(({ name }) => name in values)
    .map((field) => (
      <p key={field.name} className={css.outcome}>
        {label(field.label)}: {fieldText(schema, collection, field, values[field.name] as Value, language, t)}
      </p>
    ))
}
