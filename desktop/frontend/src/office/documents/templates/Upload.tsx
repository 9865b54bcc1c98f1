// Adding or replacing a template, and trying one.
import { Button, FileButton, NativeSelect, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import { base64Of } from '../../../base/api/base64'
import { useApi, useWrite } from '../../../base/api/queries'
import { useNotice } from '../../../base/ui/notices'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { FieldGrid, Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Loaded } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { templatesKey, useOffered } from './queries'
import css from './word.module.css'
import { Braced } from './WordPreview'
import { WordSheets } from './WordSheets'
import { type WordFindings, type WordTemplate, templatesCalls } from './calls'
import { templatesTexts } from './texts'

/** The node takes at most 512 KB. It gets a little more of a larger file, from which it can tell what is wrong. */
const sentBytes = 513 * 1024

type Props = {
  registers: { value: string; label: string }[]
  register: string
  /** The template whose file is replaced. */
  old?: WordTemplate
  onClose: () => void
}

type Picked = { name: string; content: string; count: number }

export function UploadDialog({ registers, register: first, old, onClose }: Props) {
  const { t, label } = useWords(templatesTexts)
  const api = useApi(templatesCalls)
  const notice = useNotice()
  const forget = useRef<() => void>(null)
  const [file, setFile] = useState<Picked | null>(null)
  const [unreadable, setUnreadable] = useState(false)
  const [name, setName] = useState(old === undefined ? '' : label(old.name))
  const [register, setRegister] = useState(first)
  const [replaces, setReplaces] = useState(old?.replaces ?? '')
  const stock = useOffered(register).data?.filter(({ owner }) => owner === 'stock') ?? []
  const content = file?.content ?? ''
  const trial = useQuery({
    queryKey: ['word trial', register, replaces, file?.count],
    queryFn: () => api.tryWordTemplate(register, { content, replaces }),
    enabled: file !== null,
    gcTime: 0,
  })
  const save = useWrite(
    templatesKey,
    () => api.saveWordTemplate({ id: old?.id ?? '', name, register, replaces, content }),
    {
      onSuccess: ({ owner }) => {
        notice(t('word.added'), owner === 'province' ? t('word.nowSend') : undefined)
        onClose()
      },
    },
  )
  const pick = async (picked: File | null) => {
    if (picked === null) return
    const read = await base64Of(picked.slice(0, sentBytes)).catch(() => null)
    forget.current?.() // so that the same file can be chosen again after an edit
    save.reset()
    setUnreadable(read === null)
    if (read === null) return
    if (name === '' || name === withoutEnding(file?.name ?? '')) setName(withoutEnding(picked.name))
    setFile({ name: picked.name, content: read, count: (file?.count ?? 0) + 1 })
  }
  return (
    <Dialog title={t(old ? 'word.replace' : 'word.add')} size={860} closeOnClickOutside={false} onClose={onClose}>
      <Form mutation={save} disabled={!trial.isSuccess} onSubmit={() => save.mutate()} onCancel={onClose}>
        <div className={`${css.buttons} ${css.file}`}>
          <FileButton accept=".docx,.dotx,.doc,.odt" resetRef={forget} onChange={(picked) => void pick(picked)}>
            {(props) => (
              <Button {...props} variant="default" data-autofocus>
                {t('word.choose')}
              </Button>
            )}
          </FileButton>
          <span className={css.names}>{file?.name ?? t('word.limit')}</span>
        </div>
        {unreadable && (
          <Note tone="bad" alert>
            {t('word.unreadable')}
          </Note>
        )}
        {trial.isError && <ProblemNote error={trial.error} title={t('word.refused')} />}
        {trial.isSuccess && <Findings {...trial.data.findings} />}
        <FieldGrid>
          <TextInput
            label={t('word.name')}
            required
            maxLength={100}
            disabled={old !== undefined}
            value={name}
            onChange={(event) => setName(event.currentTarget.value)}
          />
          <NativeSelect
            label={t('word.register')}
            disabled={old !== undefined}
            data={registers}
            value={register}
            onChange={(event) => {
              setRegister(event.currentTarget.value)
              setReplaces('')
            }}
          />
          <NativeSelect
            label={t('word.replaces')}
            data={[
              { value: '', label: t('word.replacesNone') },
              ...stock.map((s) => ({ value: s.id, label: label(s.name) })),
            ]}
            value={replaces}
            onChange={(event) => setReplaces(event.currentTarget.value)}
          />
        </FieldGrid>
      </Form>
      {trial.isSuccess && <WordSheets content={trial.data.content} />}
    </Dialog>
  )
}

const withoutEnding = (name: string) => name.replace(/\.\w+$/, '').slice(0, 100)

export function TryDialog({ template, onClose }: { template: WordTemplate; onClose: () => void }) {
  const { t, label } = useWords(templatesTexts)
  const api = useApi(templatesCalls)
  const trial = useQuery({
    queryKey: [...templatesKey, 'trial', template.register, template.id],
    queryFn: () => api.tryWordTemplate(template.register, { template: template.id }),
    gcTime: 0,
  })
  return (
    <Dialog title={label(template.name)} size={860} onClose={onClose}>
      <Loaded query={trial}>
        {({ findings, content }) => (
          <>
            <Findings {...findings} />
            <small className={css.soft}>{t('word.tried')}</small>
            <WordSheets content={content} />
          </>
        )}
      </Loaded>
    </Dialog>
  )
}

function Findings({ unknown, broken, notes }: WordFindings) {
  const { t, label } = useWords(templatesTexts)
  return (
    <>
      {unknown.length > 0 && (
        <Note tone="wait" title={t('word.unknown')} alert>
          <Braced names={unknown} />
          <p>{t('word.unknownHint')}</p>
        </Note>
      )}
      {broken.length > 0 && (
        <Note tone="wait" title={t('word.broken')} alert>
          <span className={css.names}>{broken.join(' · ')}</span>
        </Note>
      )}
      {notes.map((note) => (
        <Note key={note.en} tone="plain">
          {label(note)}
        </Note>
      ))}
    </>
  )
}
