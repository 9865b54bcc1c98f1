// The dialog for a new decision. It is saved only after its preview has been shown.
import { Button, MultiSelect, Select, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import { useKeptDraft } from '../../base/drafts/useKeptDraft'
import { byFolded } from '../../base/format/fold'
import { readDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useFigureWords } from '../overview/words'
import { useNow } from '../../base/api/useNow'
import { DateField } from '../../base/ui/DateField'
import { Dialog } from '../../base/ui/Dialog'
import { Form } from '../../base/ui/Form'
import { Table, type Column } from '../../base/ui/Table'
import { useDecide } from './queries'
import { type MergerDraft, type MergerPreview, type Mergers, mergersCalls } from './calls'
import { networkTexts } from '../../feature/network/texts'
import { mergersTexts } from './texts'

type Typed = { into: string | null; merged: string[]; name: string; from: string; basis: string }

type Props = { title: string; mergers: Mergers; onClose: () => void }

export function NewMerger({ title, mergers, onClose }: Props) {
  const { t, label } = useWords(mergersTexts)
  const api = useApi(mergersCalls)
  const [typed, setTyped, kept] = useKeptDraft<Typed>(
    { into: null, merged: [], name: '', from: '', basis: '' },
    { name: 'merger', title: t('mergers.add') },
  )
  const [tried, setTried] = useState(false)
  const preview = useMutation({ mutationFn: (draft: MergerDraft) => api.previewMerger(draft) })
  const finish = () => {
    kept.saved()
    onClose()
  }
  const add = useDecide(api.addMerger, finish)
  const from = readDay(typed.from, useNow() ?? 0)
  const check = () => {
    setTried(true)
    add.reset()
    if (typed.into !== null && from !== null) preview.mutate({ ...typed, into: typed.into, from })
  }
  return (
    <Dialog opened title={title} onClose={onClose} size="lg" closeOnClickOutside={false}>
      {preview.isSuccess ? (
        <Form
          key="preview"
          mutation={add}
          onSubmit={() => add.mutate(preview.variables)}
          onCancel={finish}
          actions={
            // The focus comes here, so that a second Enter doesn't save what hasn't been read.
            <Button variant="default" autoFocus onClick={preview.reset}>
              {t('mergers.edit')}
            </Button>
          }
        >
          <b role="status">{label(preview.data.says)}</b>
          {preview.data.rows.length > 0 && <Figures preview={preview.data} kind={mergers.kind} />}
          <p>{t(`mergers.${mergers.kind}.effect`)}</p>
        </Form>
      ) : (
        <Form
          key="fields"
          draft={kept}
          mutation={preview}
          onSubmit={check}
          submitLabel={t('mergers.preview')}
          onCancel={onClose}
        >
          <Fields mergers={mergers} typed={typed} set={setTyped} tried={tried} hasDay={from !== null} />
        </Form>
      )}
    </Dialog>
  )
}

type FieldsProps = { mergers: Mergers; typed: Typed; set: (typed: Typed) => void; tried: boolean; hasDay: boolean }

function Fields({ mergers: { kind, units }, typed, set, tried, hasDay }: FieldsProps) {
  const { t } = useWords(networkTexts, mergersTexts)
  const options = units
    .filter(({ successor }) => successor === undefined)
    .map(({ code, name }) => ({ value: code, label: name }))
  const others = options.filter(({ value }) => ![typed.into, ...typed.merged].includes(value))
  const search = { searchable: true, selectFirstOptionOnChange: true, openOnFocus: false, data: options }
  return (
    <>
      <Select
        {...search}
        filter={byFolded}
        label={t(`mergers.${kind}.into`)}
        description={t(`mergers.${kind}.intoHint`)}
        nothingFoundMessage={t('picker.nothing')}
        error={tried && typed.into === null && t('mergers.choose')}
        data-autofocus
        value={typed.into}
        onChange={(into) => set({ ...typed, into, merged: typed.merged.filter((code) => code !== into) })}
      />
      <MultiSelect
        {...search}
        filter={(input) => byFolded({ ...input, options: others })}
        label={t(`mergers.${kind}.merged`)}
        description={t(`mergers.${kind}.mergedHint`)}
        value={typed.merged}
        onChange={(merged) => set({ ...typed, merged })}
      />
      <TextInput
        label={t('mergers.name')}
        description={t('mergers.nameHint')}
        autoComplete="off"
        maxLength={64}
        value={typed.name}
        onChange={(event) => set({ ...typed, name: event.currentTarget.value })}
      />
      <DateField
        label={t('mergers.from')}
        error={tried && !hasDay && t('mergers.fromWrong')}
        typed={typed.from}
        onType={(from) => set({ ...typed, from })}
      />
      <TextInput
        label={t('mergers.basis')}
        description={t('mergers.basisHint')}
        autoComplete="off"
        maxLength={200}
        value={typed.basis}
        onChange={(event) => set({ ...typed, basis: event.currentTarget.value })}
      />
    </>
  )
}

function Figures({ preview: { year, figures, rows }, kind }: { preview: MergerPreview; kind: Mergers['kind'] }) {
  const { t, label, amount } = useFigureWords(mergersTexts)
  const named = rows.map((row, i) => (i < rows.length - 1 ? row : { ...row, name: t('mergers.after', row) }))
  const columns: Column<(typeof rows)[number]>[] = [
    { id: 'name', header: t(`mergers.${kind}.unit`), value: ({ name }) => name },
    ...figures.map((figure, i) => ({
      id: figure.id,
      header: label(figure.label),
      kind: 'number' as const,
      value: ({ values: { [i]: value } }: (typeof rows)[number]) => value && amount(value, figure.unit),
    })),
  ]
  const title = t('mergers.figures', { year })
  return (
    <div>
      <p>{title}</p>
      <Table label={title} columns={columns} rows={named} rowKey={({ name }) => name} />
    </div>
  )
}
