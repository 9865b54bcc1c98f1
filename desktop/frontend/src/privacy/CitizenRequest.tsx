// A citizen asks to see, correct or erase her data. The officer says which records are hers.
import { Button } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { asProblem } from '../base/api/problem'
import { useApi, useRights } from '../base/api/queries'
import { pick, useWords } from '../base/i18n'
import { Dialog } from '../base/ui/Dialog'
import { Form } from '../base/ui/Form'
import { Note } from '../base/ui/Note'
import { problemSentence } from '../base/ui/ProblemNote'
import { Loaded } from '../base/ui/Page'
import { Sheet } from '../base/ui/Paper'
import { Printable } from './Printable'
import { RecordChoice, Unsearched, useChoice } from './RecordChoice'
import { type Candidate, type DisclosedRecord, privacyCalls } from './calls'
import { privacyFirstTexts } from './texts.first'

type Props = { collection: string; id: string; name: string; close: () => void }

export function CitizenRequest(props: Props) {
  const { t } = useWords(privacyFirstTexts)
  const api = useApi(privacyCalls)
  const holdings = useQuery({
    queryKey: ['holdings', props.collection, props.id],
    queryFn: () => api.personHoldings(props.collection, props.id),
    gcTime: 0,
  })
  // If the node refuses this officer or this record, it says what to do instead, and trying again wouldn't help.
  const refusal = holdings.isError ? asProblem(holdings.error) : null
  return (
    <Dialog onClose={props.close} title={t('privacy.request')} size="xl">
      {holdings.isSuccess && <Unsearched found={holdings.data} />}
      {refusal?.code === 'forbidden' || refusal?.code === 'not_found' ? (
        <Note tone="plain" title={problemSentence(refusal, t)} />
      ) : (
        <Loaded query={holdings}>{({ records }) => <Answer {...props} candidates={records} />}</Loaded>
      )}
    </Dialog>
  )
}

function Answer({ collection, id, name, close, candidates }: Props & { candidates: Candidate[] }) {
  const { t } = useWords(privacyFirstTexts)
  const api = useApi(privacyCalls)
  const { may } = useRights()
  const choice = useChoice(candidates)
  const extract = useMutation({ mutationFn: () => api.personExtract(collection, id, choice.chosen) })
  const request = useMutation({ mutationFn: () => api.requestErasure(collection, id, choice.chosen) })
  if (request.isSuccess) return <Note tone="plain" title={t('privacy.passedOn')} alert />
  if (extract.isSuccess)
    return (
      <>
        <Note tone="wait">{t('privacy.readFirst')}</Note>
        <Printable close={close}>
          <Extract name={name} records={extract.data.records} />
        </Printable>
      </>
    )
  const none = choice.chosen.length === 0
  const passOn = may('write') && (
    <Button
      variant="subtle"
      color="red"
      ml="auto"
      disabled={none || request.isPending}
      onClick={() => request.mutate()}
    >
      {t('privacy.passOn')}
    </Button>
  )
  return (
    <Form
      busy={extract.isPending}
      error={request.error ?? extract.error}
      disabled={none}
      submitLabel={t('privacy.extract')}
      actions={passOn}
      onCancel={close}
      onSubmit={() => extract.mutate()}
    >
      <p>{t('privacy.requestHint')}</p>
      <RecordChoice candidates={candidates} {...choice} />
      <p>{t('privacy.correctHint')}</p>
    </Form>
  )
}

function Extract({ name, records }: { name: string; records: DisclosedRecord[] }) {
  const { t, language } = useWords(privacyFirstTexts)
  return (
    <Sheet title={t('privacy.extractTitle')} below={name}>
      {records.map(({ register, deleted, facts, withheld }, index) => (
        <section key={index}>
          <h3>{`${index + 1}. ${pick(register, language)} ${deleted ? t('privacy.deleted') : ''}`}</h3>
          {facts.map(({ label, value }) => (
            <div key={label.vi}>{`${pick(label, language)}: ${value}`}</div>
          ))}
          {withheld.length > 0 && (
            <i>{t('privacy.withheld', { fields: withheld.map((field) => pick(field, language)).join(', ') })}</i>
          )}
        </section>
      ))}
      <h3>{t('privacy.extractLimit')}</h3>
    </Sheet>
  )
}
