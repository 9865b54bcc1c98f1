// How the node has understood a list's columns and words, for the officer to correct.
import { Button, NativeSelect } from '@mantine/core'
import type { Schema } from '../../../../base/api/types'
import { useWords } from '../../../../base/i18n'
import { Card } from '../../../../base/ui/Page'
import { Table, type Column } from '../../../../base/ui/Table'
import css from './lists.module.css'
import type { ListImport } from './useListImport'
import type { ListColumn, ListPreview, ListWord } from './calls'
import { importsTexts } from '../../../imports/texts'
import { householdListsTexts } from './texts'

type Props = { preview: ListPreview; steps: ListImport }

const roles = Object.keys(householdListsTexts.vi.lists.roles) as (keyof typeof householdListsTexts.vi.lists.roles)[]

export function ListColumns({ preview, steps: { choices, choose } }: Props) {
  const { t } = useWords(importsTexts, householdListsTexts)
  const options = [
    { value: '', label: t('sheets.skip') },
    ...roles.map((value) => ({ value, label: t(`lists.roles.${value}`) })),
  ]
  const columns: Column<ListColumn>[] = [
    { id: 'heading', header: t('sheets.column'), width: '28%', value: ({ heading }) => heading },
    { id: 'samples', header: t('sheets.samples'), value: ({ samples }) => samples.join(' · ') },
    {
      id: 'role',
      header: t('lists.role'),
      width: '30%',
      cell: ({ heading, role }) => (
        <NativeSelect
          aria-label={t('sheets.fieldOf', { column: heading })}
          data={options}
          value={choices.columns?.[heading] ?? role}
          onChange={(event) => choose({ columns: { ...choices.columns, [heading]: event.currentTarget.value } })}
        />
      ),
    },
  ]
  const chooseOrder = (order: string) =>
    order === 'dmy' || order === 'mdy' ? choose({ dates: order }) : choose({}, 'dates')
  return (
    <Card flush title={t('lists.columns')}>
      <div className={css.options}>
        <NativeSelect
          label={t('sheets.dates')}
          data={[
            { value: '', label: t('sheets.byColumn') },
            ...(['dmy', 'mdy'] as const).map((value) => ({ value, label: t(`sheets.${value}`) })),
          ]}
          value={choices.dates ?? ''}
          onChange={(event) => chooseOrder(event.currentTarget.value)}
        />
      </div>
      <Table
        allRows
        label={t('lists.columns')}
        columns={columns}
        rows={preview.columns}
        rowKey={({ heading }) => heading}
        rowProps={({ role }) => ({ tone: role === '' ? 'muted' : undefined })}
      />
    </Card>
  )
}

const codeLists = { hamlet: 'Thon', class: 'PhanLoaiHo', kind: 'LoaiChiTra' }
const [addHamlet, none] = ['+', '-']

/** The hamlets, classes and kinds of payment that the list names: those that are asked about, or the `known` ones. */
export function ListWords({ schema, preview, steps, known }: Props & { schema: Schema; known?: true }) {
  const { choices, choose } = steps
  const { t, label } = useWords(householdListsTexts)
  if (preview.words.length === 0) return null
  const chosen = ({ topic, word }: ListWord) => choices.words?.[topic]?.[word]
  const answer = (words: ListWord[], code: string) => {
    const all = { ...choices.words }
    for (const { topic, word } of words) all[topic] = { ...all[topic], [word]: code }
    choose({ words: all })
  }
  const ofResidents = preview.kind === 'residents'
  const mayAdd = ({ topic, word }: ListWord) => ofResidents && topic === 'hamlet' && word !== ''
  const asked = preview.words.filter((word) => word.answer === '' || chosen(word) !== undefined)
  const newHamlets = asked.filter((word) => word.answer === '' && mayAdd(word))
  const select = (word: ListWord) => (
    <NativeSelect
      key={word.topic + word.word}
      label={t(word.word === '' ? `lists.unsaid.${word.topic}` : 'lists.word', { word: word.word, n: word.rows })}
      data={[
        ...(word.answer === '' ? [{ value: '', label: t('lists.pleaseChoose') }] : []),
        ...(schema.code_lists[codeLists[word.topic]]?.items ?? []).map((item) => ({
          value: item.code,
          label: label(item.label),
        })),
        ...(mayAdd(word) ? [{ value: addHamlet, label: t('lists.addHamlet') }] : []),
        { value: none, label: t(word.topic === 'hamlet' && !ofResidents ? 'lists.noHamlet' : 'lists.leaveOut') },
      ]}
      value={chosen(word) ?? word.answer}
      onChange={(event) => answer([word], event.currentTarget.value)}
    />
  )
  const understood = preview.words.filter((word) => !asked.includes(word))
  return (
    <>
      {!known && asked.length > 0 && (
        <Card
          title={t('lists.questions')}
          aside={
            newHamlets.length > 1 && (
              <Button variant="default" onClick={() => answer(newHamlets, addHamlet)}>
                {t('lists.addHamlets', { n: newHamlets.length })}
              </Button>
            )
          }
        >
          <div className={css.words}>{asked.map(select)}</div>
        </Card>
      )}
      {known && understood.length > 0 && (
        <Card title={t('lists.understood', { n: understood.length })}>
          <div className={css.words}>{understood.map(select)}</div>
        </Card>
      )}
    </>
  )
}
