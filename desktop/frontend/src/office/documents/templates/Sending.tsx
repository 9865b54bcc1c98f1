// Sending a province's template to communes, who has it, and taking a template away.
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import { useNotice } from '../../../base/ui/notices'
import noteCss from '../../../base/ui/note.module.css'
import { useWords } from '../../../base/i18n'
import { CommunePicker } from '../../../feature/network/CommunePicker'
import { Dialog } from '../../../base/ui/Dialog'
import { FormDialog } from '../../../base/ui/Form'
import { Table, type Column } from '../../../base/ui/Table'
import { templatesKey } from './queries'
import { type WordHolder, type WordTemplate, type WordUploaded, templatesCalls } from './calls'
import { templatesTexts } from './texts'

type Props = { template: WordTemplate; onClose: () => void }

export function SendDialog({ template, onClose }: Props) {
  const { t, label } = useWords(templatesTexts)
  const api = useApi(templatesCalls)
  const notice = useNotice()
  const [communes, setCommunes] = useState<string[]>([])
  const send = useWrite(templatesKey, () => api.sendWordTemplate(template.id, communes), {
    onSuccess: ({ communes: n }) => {
      notice(n === 0 ? t('word.sentAlready') : t('word.sent', { n }))
      onClose()
    },
  })
  return (
    <FormDialog
      title={label(template.name)}
      submitLabel={t('word.send')}
      mutation={send}
      onSubmit={() => send.mutate()}
      onClose={onClose}
    >
      <CommunePicker value={communes} onChange={setCommunes} />
      <p>{t('word.sendHint')}</p>
    </FormDialog>
  )
}

export function RemoveDialog({ template, onClose }: Props) {
  const { t, label } = useWords(templatesTexts)
  const remove = useWrite(templatesKey, useApi(templatesCalls).removeWordTemplate, { onSuccess: onClose })
  const action = template.owner === 'province' ? 'word.withdraw' : 'word.remove'
  return (
    <FormDialog
      title={label(template.name)}
      submitLabel={t(action)}
      mutation={remove}
      onSubmit={() => remove.mutate(template.id)}
      onClose={onClose}
    >
      <p>{t(`${action}Hint`)}</p>
    </FormDialog>
  )
}

/** How many communes have a template as it now stands, and behind that, which. */
export function Holders({ template, holders = [] }: WordUploaded) {
  const { t, label } = useWords(templatesTexts)
  const [opened, setOpened] = useState(false)
  const count = (wanted: WordHolder['state']) => holders.filter(({ state }) => state === wanted).length
  if (count('none') === holders.length) return t('word.state.none')
  const columns: Column<WordHolder>[] = [
    { id: 'commune', header: t('word.commune'), value: ({ name }) => name, sortable: 'asc' },
    { id: 'state', header: t('word.status'), value: ({ state }) => t(`word.state.${state}`), sortable: 'asc' },
  ]
  return (
    <>
      <button type="button" className={noteCss.inNote} onClick={() => setOpened(true)}>
        {t('word.have', { n: count('arrived'), of: holders.length })}
      </button>
      {count('older') > 0 && <small>{t('word.olderCount', { n: count('older') })}</small>}
      <Dialog opened={opened} size="lg" title={label(template.name)} onClose={() => setOpened(false)}>
        <Table label={t('word.holders')} columns={columns} rows={holders} rowKey={({ code }) => code} />
      </Dialog>
    </>
  )
}
