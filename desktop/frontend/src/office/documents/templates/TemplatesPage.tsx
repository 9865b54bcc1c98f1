// The page of templates: the uploaded ones, and each register's stock templates and placeholders.
import { Button, Menu, NativeSelect } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useAtProvince, useRights } from '../../../base/api/queries'
import type { Schema } from '../../../base/api/types'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Icon } from '../../../base/ui/icons'
import { Card, Page } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Table, type Column } from '../../../base/ui/Table'
import { saveWordFile } from './files'
import { Placeholders } from './Placeholders'
import { hasWordFiles, useOffered, useUploaded } from './queries'
import { Holders, RemoveDialog, SendDialog } from './Sending'
import { TryDialog, UploadDialog } from './Upload'
import css from './word.module.css'
import { Braced } from './WordPreview'
import { type WordTemplate, type WordUploaded, templatesCalls } from './calls'
import { recordTexts } from '../../../feature/record/texts'
import { templatesTexts } from './texts'

type Task = { kind: 'add' } | { kind: 'try' | 'replace' | 'send' | 'remove'; template: WordTemplate }

/** `register` is the one whose stock templates and placeholders are shown first. */
export function TemplatesPage({ schema, register: first }: { schema: Schema; register?: string | undefined }) {
  const { t, label } = useWords(recordTexts, templatesTexts)
  const api = useApi(templatesCalls)
  const mayManage = useRights().may('manage')
  const atProvince = useAtProvince()
  const registers = schema.collections.filter(hasWordFiles).map((c) => ({ value: c.id, label: label(c.label) }))
  const [register, setRegister] = useState(
    (registers.find(({ value }) => value === first) ?? registers[0])?.value ?? '',
  )
  const [task, setTask] = useState<Task | null>(null)
  const uploaded = useUploaded()
  const offered = useOffered(register)
  const download = useMutation({
    mutationFn: (template: WordTemplate) => api.wordTemplate(template.register, template.id),
    onSuccess: saveWordFile,
  })

  const actions = (template: WordTemplate) => {
    const name = label(template.name)
    const own = mayManage && template.owner === (atProvince ? 'province' : 'office')
    const item = (kind: 'replace' | 'send' | 'remove', text: string) => (
      <Menu.Item onClick={() => setTask({ kind, template })}>{text}</Menu.Item>
    )
    return (
      <span className={css.buttons}>
        <Button
          variant="default"
          aria-label={`${t('word.try')}: ${name}`}
          onClick={() => setTask({ kind: 'try', template })}
        >
          {t('word.try')}
        </Button>
        <Button variant="default" aria-label={`${t('files.save')}: ${name}`} onClick={() => download.mutate(template)}>
          {t('files.save')}
        </Button>
        {own && (
          <Menu position="bottom-end">
            <Menu.Target>
              <Button
                variant="default"
                aria-label={`${t('word.more')}: ${name}`}
                rightSection={<Icon name="down" size={12} />}
              >
                {t('word.more')}
              </Button>
            </Menu.Target>
            <Menu.Dropdown>
              {atProvince && item('send', t('word.send'))}
              {item('replace', t('word.replace'))}
              {item('remove', t(atProvince ? 'word.withdraw' : 'word.remove'))}
            </Menu.Dropdown>
          </Menu>
        )}
      </span>
    )
  }
  const columns: Column<WordUploaded>[] = [
    {
      id: 'name',
      header: t('word.template'),
      value: ({ template }) => label(template.name),
      detail: ({ template: { owner, saved_by = '', saved_ms = 0 } }) =>
        `${t(`word.owner.${owner}`)} · ${saved_by}, ${showMoment(saved_ms)}`,
    },
    {
      id: 'register',
      header: t('word.register'),
      value: ({ template }) => registers.find(({ value }) => value === template.register)?.label ?? template.register,
      detail: ({ template }) => template.replaces !== undefined && t('word.isDefault'),
    },
    { id: 'state', header: t('word.placeholders'), cell: (row) => <State {...row} /> },
    ...(atProvince
      ? [{ id: 'holders', header: t('word.holders'), cell: (row: WordUploaded) => <Holders {...row} /> }]
      : []),
    { id: 'actions', header: t('word.actions'), kind: 'actions', cell: ({ template }) => actions(template) },
  ]
  const close = () => setTask(null)
  return (
    <Page
      title={t('word.templates')}
      lead={t('settings.templatesHint')}
      actions={
        mayManage && (
          <Button leftSection={<Icon name="plus" />} onClick={() => setTask({ kind: 'add' })}>
            {t('word.add')}
          </Button>
        )
      }
    >
      {download.isError && <ProblemNote error={download.error} />}
      <Table
        label={t('word.uploaded')}
        columns={columns}
        rows={uploaded.data}
        error={uploaded.error}
        rowKey={({ template }) => template.id}
        empty={t(mayManage ? 'word.none' : 'word.noneAsk')}
      />
      <NativeSelect
        maw={360}
        label={t('word.ofRegister')}
        data={registers}
        value={register}
        onChange={(event) => setRegister(event.currentTarget.value)}
      />
      <Card title={t('word.owner.stock')} flush>
        <Table
          hideHeader
          label={t('word.owner.stock')}
          columns={[
            { id: 'name', header: t('word.template'), value: ({ name }: WordTemplate) => label(name) },
            { id: 'actions', header: t('word.actions'), kind: 'actions', cell: actions },
          ]}
          rows={offered.data?.filter(({ owner }) => owner === 'stock')}
          error={offered.error}
          rowKey={({ id }) => id}
        />
      </Card>
      <Placeholders register={register} />
      {task?.kind === 'add' && <UploadDialog registers={registers} register={register} onClose={close} />}
      {task?.kind === 'replace' && (
        <UploadDialog registers={registers} register={task.template.register} old={task.template} onClose={close} />
      )}
      {task?.kind === 'try' && <TryDialog template={task.template} onClose={close} />}
      {task?.kind === 'send' && <SendDialog template={task.template} onClose={close} />}
      {task?.kind === 'remove' && <RemoveDialog template={task.template} onClose={close} />}
    </Page>
  )
}

function State({ findings, problem }: WordUploaded) {
  const { t, label } = useWords(templatesTexts)
  if (findings === undefined) return <span className={css.warning}>{problem && label(problem)}</span>
  if (findings.unknown.length + findings.broken.length === 0) return t('word.allKnown')
  return (
    <span className={css.warning}>
      {t('word.notKnown')}: <Braced names={findings.unknown} /> {findings.broken.join(', ')}
    </span>
  )
}
