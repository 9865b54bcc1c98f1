// What an administrator does once: import the catalogue, say who is scored, and confirm the proposed products.
import { Button, NativeSelect, Select } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights, useWrite } from '../../base/api/queries'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { FieldGrid, Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { useNotice } from '../../base/ui/notices'
import { Card, Page } from '../../base/ui/Page'
import { CatalogueDialog } from './CatalogueDialog'
import css from './scores.module.css'
import { productOptions } from './StepDialog'
import { type ScoreChoice, type ScoreSetup, scoresCalls } from './calls'
import { scoresPaths } from './paths'
import { isYear, periodName, periodsUntil, useThisMonth } from './periods'
import { scoresTexts } from './texts'

export function SetupPage() {
  const { t } = useWords(scoresTexts)
  const api = useApi(scoresCalls)
  const [importing, setImporting] = useState(false)
  const setup = useQuery({ queryKey: ['records', 'scores', 'setup'], queryFn: api.scoreSetup })
  return (
    <Page
      title={t('scores.setup')}
      back={useRights().may('read') ? { to: scoresPaths.scores(), label: t('scores.title') } : undefined}
      actions={
        <Button variant="default" onClick={() => setImporting(true)}>
          {t('scores.import')}
        </Button>
      }
      query={setup}
    >
      {(data) => (
        <>
          {data.catalogue.from === '' ? <Note tone="plain">{t('scores.importFirst')}</Note> : <Choices setup={data} />}
          {importing && (
            <CatalogueDialog
              title={t('scores.import')}
              look={api.previewCatalogue}
              send={api.importCatalogue}
              onClose={() => setImporting(false)}
            />
          )}
        </>
      )}
    </Page>
  )
}

function Choices({ setup: { catalogue, officers, ties } }: { setup: ScoreSetup }) {
  const { t, label } = useWords(scoresTexts)
  const api = useApi(scoresCalls)
  const notice = useNotice()
  const [changed, setChanged] = useState<Record<string, string>>({})
  const valueOf = ({ key, chosen, proposed }: ScoreChoice) => changed[key] ?? (chosen || proposed)
  const thisMonth = useThisMonth()
  const [from, setFrom] = useState<string>()
  const months = periodsUntil(thisMonth ?? '').filter((period) => !isYear(period))
  const save = useWrite(
    ['records', 'scores'],
    () =>
      api.chooseScoring({
        choices: Object.fromEntries([...officers, ...ties].map((choice) => [choice.key, valueOf(choice)])),
        ...(from !== undefined && { from }),
      }),
    {
      onSuccess: () => {
        setChanged({})
        setFrom(undefined)
        notice(t('scores.chosen'))
      },
    },
  )
  const field = (choice: ScoreChoice) => ({
    label: label(choice.label),
    description: choice.chosen === '' && choice.proposed !== 'none' && t('scores.proposed'),
    value: valueOf(choice),
  })
  const products = [{ value: 'none', label: t('scores.noProduct') }, ...productOptions(catalogue.products)]
  const ways = (['none', 'officer', 'head', 'head_outside'] as const).map((value) => ({
    value,
    label: t(`scores.as.${value}`),
  }))
  return (
    <Form
      mutation={save}
      onSubmit={() => save.mutate()}
      submitLabel={t('scores.confirmChoices')}
      dirty={Object.keys(changed).length > 0}
      enterSubmits={false}
    >
      <p>
        {t('scores.catalogue', {
          basis: catalogue.basis,
          from: showDate(catalogue.from),
          n: catalogue.products.length,
        })}
      </p>
      <Card title={t('scores.whoIsScored')}>
        <p>{t('scores.whoHint')}</p>
        <FieldGrid>
          {officers.map((choice) => (
            <NativeSelect
              key={choice.key}
              {...field(choice)}
              data={ways}
              onChange={(event) => setChanged({ ...changed, [choice.key]: event.currentTarget.value })}
            />
          ))}
        </FieldGrid>
        {officers.some((choice) => choice.chosen !== '' && valueOf(choice) !== choice.chosen) && (
          <NativeSelect
            mt="md"
            label={t('scores.from')}
            value={from ?? thisMonth ?? ''}
            data={months.map((value) => ({ value, label: periodName(value, t) }))}
            onChange={(event) => setFrom(event.currentTarget.value)}
          />
        )}
      </Card>
      <Card title={t('scores.ties')}>
        <p>{t('scores.tiesHint')}</p>
        <div className={css.pairs} data-wide>
          {ties.map((choice) => (
            <Select
              key={choice.key}
              {...field(choice)}
              searchable
              limit={50}
              data={products}
              onChange={(product) => setChanged({ ...changed, [choice.key]: product ?? 'none' })}
            />
          ))}
        </div>
      </Card>
    </Form>
  )
}
