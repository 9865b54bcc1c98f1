// Bảng niêm yết: an office prints its procedures and its own figures for the notice board.
import { Button, Checkbox } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useId, useState, type ReactNode } from 'react'
import { useApi, useAtProvince } from '../../../base/api/queries'
import { Tabs } from '../../../base/ui/Tabs'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { Finder } from '../../../base/ui/Finder'
import { Note } from '../../../base/ui/Note'
import { Card, Loaded, Page } from '../../../base/ui/Page'
import { OnPaper } from '../../../base/ui/Paper'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link, paths } from '../../../base/ui/router'
import { ShortNote } from '../../../office/dossiers/portal/ShortLists'
import { emptyChoice, FigureFields } from './FigureFields'
import css from './opendata.module.css'
import { FiguresSheet, ProceduresSheet } from './PosterSheets'
import { type FigureChoice, type PosterOffer, openDataCalls } from './calls'
import { receptionCalls } from '../../../office/dossiers/reception/calls'
import { openDataTexts } from './texts'

const kinds = ['procedures', 'figures'] as const

export function PostersPage() {
  const { t } = useWords(openDataTexts)
  if (!useAtProvince()) return <Posters />
  return (
    <Page title={t('posters.title')}>
      <p>
        {t('posters.atOffices')} <Link to={paths.other}>{t('posters.back')}</Link>
      </p>
    </Page>
  )
}

function Posters() {
  const { t } = useWords(openDataTexts)
  const [kind, setKind] = useState<(typeof kinds)[number]>('procedures')
  const query = useQuery({ queryKey: ['records', 'posters'], queryFn: useApi(openDataCalls).posters })
  return (
    <Page title={t('posters.title')} lead={t('posters.lead')} query={query}>
      {(data) => (
        <>
          <Tabs
            name={t('posters.title')}
            options={kinds}
            chosen={kind}
            words={(one) => t(`posters.${one}`)}
            choose={setKind}
          />
          <Procedures data={data} shown={kind === 'procedures'} />
          <Figures data={data} shown={kind === 'figures'} />
        </>
      )}
    </Page>
  )
}

/** A sheet that isn't shown keeps its choices. */
type Props = { data: PosterOffer; shown: boolean }

function Procedures({ data, shown }: Props) {
  const { t } = useWords(openDataTexts)
  const api = useApi(openDataCalls, receptionCalls)
  const listName = useId()
  const [text, setText] = useState('')
  const [added, setAdded] = useState<PosterOffer['procedures']>([])
  const [chosen, setChosen] = useState(() => data.procedures.map(({ code }) => code))
  const add = useMutation({
    mutationFn: (code: string) => api.postedProcedure(code),
    onSuccess: (procedure) => {
      setAdded((others) => [procedure, ...others.filter(({ code }) => code !== procedure.code)])
      setChosen((others) => [...new Set([...others, procedure.code])])
      setText('')
    },
  })
  if (!shown) return null
  const all = [...added.filter(({ code }) => !data.procedures.some((p) => p.code === code)), ...data.procedures]
  const printed = all.filter(({ code }) => chosen.includes(code))
  const unknown = printed.filter((procedure) => procedure.unknown).length
  return (
    <>
      <Card>
        <div className={css.fields}>
          <Finder
            label={t('posters.add')}
            name="procedure"
            scope="posted procedures"
            text={text}
            onText={setText}
            find={api.procedures}
            keyOf={({ code }) => code}
            show={({ name, code }) => `${name} (${code})`}
            nothing={t('posters.nothingFound')}
            onPick={({ code }) => add.mutate(code)}
          />
          {add.isError && <ProblemNote error={add.error} />}
          <Checkbox
            label={t('posters.all')}
            checked={printed.length === all.length}
            onChange={(event) => setChosen(event.currentTarget.checked ? all.map(({ code }) => code) : [])}
          />
          <details className={css.chosen}>
            <summary id={listName}>{t('posters.chosen', { n: printed.length })}</summary>
            <Checkbox.Group aria-labelledby={listName} value={chosen} onChange={setChosen}>
              <div className={css.choices} data-long>
                {all.map(({ code, name }) => (
                  <Checkbox key={code} value={code} label={procedureText(name)} />
                ))}
              </div>
            </Checkbox.Group>
          </details>
        </div>
      </Card>
      {unknown > 0 && (
        <Note tone="wait" title={t('posters.unknown', { count: unknown })}>
          {t('posters.unknownHint')}
        </Note>
      )}
      {printed.length > 0 && (
        <Printable title={t('posters.procedures')} upright>
          <ProceduresSheet procedures={printed} day={data.day} />
        </Printable>
      )}
    </>
  )
}

/** As many months as are readable on upright paper. */
const uprightMonths = 4

function Figures({ data: { offer, day }, shown }: Props) {
  const { t } = useWords(openDataTexts)
  const api = useApi(openDataCalls)
  const [choice, setChoice] = useState<FigureChoice>(() => ({
    ...emptyChoice(offer, 3),
    figures: offer.figures.slice(0, 5).map(({ id }) => id),
  }))
  const asks = shown && choice.figures.length > 0
  const poster = useQuery({
    queryKey: ['records', 'posters', choice],
    queryFn: () => api.figuresPoster(choice),
    enabled: asks,
  })
  if (!shown) return null
  return (
    <>
      <Card>
        <div className={css.fields}>
          <FigureFields offer={offer} choice={choice} checked onChange={(to) => setChoice({ ...choice, ...to })} />
        </div>
      </Card>
      {asks && <ShortNote sources={poster.data?.short_sources} />}
      {asks && (
        <Loaded query={poster}>
          {(figures) => (
            <Printable title={t('posters.figures')} upright={figures.months.length <= uprightMonths}>
              <FiguresSheet poster={figures} day={day} />
            </Printable>
          )}
        </Loaded>
      )}
    </>
  )
}

/** Shows a sheet, which is then also what the browser prints. */
function Printable({ title, upright, children }: { title: string; upright: boolean; children: ReactNode }) {
  const { t } = useWords(openDataTexts)
  return (
    <Card flush title={title} aside={<Button onClick={() => window.print()}>{t('posters.print')}</Button>}>
      <div className={css.scroll}>{children}</div>
      <OnPaper upright={upright}>{children}</OnPaper>
    </Card>
  )
}
