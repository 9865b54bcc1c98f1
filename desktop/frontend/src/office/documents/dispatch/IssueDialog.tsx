// The form with which a province sends a document to communes.
import { Autocomplete, Button, FileButton, Group, Input, Textarea, TextInput } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { base64Of } from '../../../base/api/base64'
import { useApi, useWrite } from '../../../base/api/queries'
import type { CollectionProps } from '../../../base/api/types'
import { load } from '../../../base/loading'
import { useNow } from '../../../base/api/useNow'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { readDay, showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { findField } from '../../../base/schema/fields'
import { DateField } from '../../../base/ui/DateField'
import { FieldGrid, FormDialog } from '../../../base/ui/Form'
import { useNotice } from '../../../base/ui/notices'
import { navigate, paths } from '../../../base/ui/router'
import { CommunePicker } from '../../../feature/network/CommunePicker'
import { parts } from '../pdftext/queries'
import { dispatchCalls } from './calls'
import { dispatchTexts } from './texts'

const maxFiles = 16
const maxBytes = 24 * 1024 * 1024

/** A server has no OCR, so only a typed PDF gives values. */
async function headOf(file: File) {
  const { readDocument } = await load(() => import('../pdftext/read'))
  return (await readDocument(file, () => Promise.reject(new Error('no OCR')))).head
}

export function IssueDialog({
  schema,
  collection,
  issuer,
  onClose,
}: CollectionProps & { issuer: string; onClose: () => void }) {
  const { t, label } = useWords(dispatchTexts)
  const api = useApi(dispatchCalls)
  const notice = useNotice()
  const now = useNow()
  const first = { number: '', date: '', issuer, kind: '', subject: '', communes: [] as string[] }
  const [typed, setTyped, draft] = useKeptDraft(first, { name: collection.id, title: t('dispatch.issue') })
  const [files, setFiles] = useState<File[]>([])
  const [tried, setTried] = useState(false)
  const set = (changed: Partial<typeof first>) => setTyped({ ...typed, ...changed })
  // A file fills in only what she hasn't typed, and replaces what an earlier file has filled in.
  const [filled, setFilled] = useState(first)
  const fill = useMutation({
    mutationFn: headOf,
    onSuccess: (head, file) => {
      if (file !== files[0]) return
      const values = { ...first }
      for (const part of parts) values[part] = head[part]?.value || first[part]
      values.date &&= showDate(values.date)
      set(Object.fromEntries(parts.filter((part) => typed[part] === filled[part]).map((part) => [part, values[part]])))
      setFilled(values)
    },
  })
  const choose = (chosen: File[]) => {
    setFiles(chosen)
    if (chosen[0] !== undefined) fill.mutate(chosen[0])
  }
  const nameOf = (field: string) => label(findField(collection, field)?.label ?? collection.label)
  const date = now === null ? null : readDay(typed.date, now)
  const tooLarge = files.length > maxFiles || files.reduce((sum, { size }) => sum + size, 0) > maxBytes
  const send = useWrite(
    ['records'],
    async (day: string) => {
      const read = await Promise.all(files.map(async (file) => ({ name: file.name, content: await base64Of(file) })))
      return api.sendProvinceDocument({ ...typed, date: day, files: read })
    },
    {
      onSuccess: ({ id }) => {
        draft.saved()
        notice(t('dispatch.issued'))
        navigate(paths.record(collection.id, id), { unguarded: true })
      },
    },
  )
  return (
    <FormDialog
      title={t('dispatch.issue')}
      size="lg"
      submitLabel={t('dispatch.send')}
      disabled={files.length === 0 || tooLarge}
      mutation={send}
      draft={draft}
      onSubmit={() => (date === null ? setTried(true) : send.mutate(date))}
      onClose={onClose}
    >
      <Input.Wrapper label={t('dispatch.files')} labelElement="div" error={tooLarge && t('dispatch.tooLarge')} required>
        <Group gap="sm" wrap="nowrap">
          <FileButton multiple onChange={choose}>
            {(props) => (
              <Button {...props} variant="default" flex="none" data-autofocus>
                {t('dispatch.chooseFiles')}
              </Button>
            )}
          </FileButton>
          {files.length > 0 ? files.map(({ name }) => name).join(', ') : <small>{t('dispatch.filesHint')}</small>}
        </Group>
      </Input.Wrapper>
      <FieldGrid>
        <TextInput
          label={nameOf('SoVanBan')}
          required
          value={typed.number}
          onChange={(event) => set({ number: event.currentTarget.value })}
        />
        <DateField
          label={nameOf('NgayVanBan')}
          required
          error={tried && date === null && t('dispatch.noDate')}
          typed={typed.date}
          onType={(text) => set({ date: text })}
        />
        <TextInput
          label={nameOf('CoQuan')}
          required
          value={typed.issuer}
          onChange={(event) => set({ issuer: event.currentTarget.value })}
        />
        <Autocomplete
          label={nameOf('Loai')}
          data={schema.code_lists.LoaiVanBan?.items.map(({ code }) => code) ?? []}
          value={typed.kind}
          onChange={(kind) => set({ kind })}
        />
      </FieldGrid>
      <Textarea
        label={nameOf('TrichYeu')}
        required
        value={typed.subject}
        onChange={(event) => set({ subject: event.currentTarget.value })}
      />
      <CommunePicker value={typed.communes} onChange={(communes) => set({ communes })} />
      <p>{t('dispatch.notOfficial')}</p>
    </FormDialog>
  )
}
