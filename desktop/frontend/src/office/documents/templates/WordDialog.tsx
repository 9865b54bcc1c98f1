// Makes a Word file from a record or a list: choose a template, look at it, download it.
import { Checkbox, NativeSelect } from '@mantine/core'
import { useState } from 'react'
import { useRights, useWithheld } from '../../../base/api/queries'
import type { Collection, Rec } from '../../../base/api/types'
import { Link } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { useSaveWord } from './files'
import { hasWordFiles, useOffered } from './queries'
import css from './word.module.css'
import { PreviewOf, useWordPreview } from './WordPreview'
import type { WordFile, WordSource } from './calls'
import { templatesPaths } from './paths'
import { templatesFirstTexts } from './texts.first'

const owners = ['office', 'province', 'stock'] as const

type Props = { source: WordSource; takesFiles?: boolean; hasRestricted?: boolean | undefined; onClose: () => void }

export function WordDialog({ source, takesFiles = false, hasRestricted = false, onClose }: Props) {
  const { t, label } = useWords(templatesFirstTexts)
  const [chosen, setChosen] = useState<string>()
  const [restricted, setRestricted] = useState<boolean>()
  // Without the right to export, an officer gets here only for a dossier's declaration.
  const withheld = useWithheld(null, 'export')
  const offered = (useOffered(source.collection).data ?? []).filter(
    ({ id, replaces }) => !withheld || [id, replaces].includes('declaration'),
  )
  const preview = useWordPreview({ ...source, template: chosen, restricted })
  const save = useSaveWord(takesFiles ? t('word.dropBack') : undefined)
  const template = chosen ?? preview.data?.template ?? ''
  const groups = owners
    .map((owner) => ({
      group: t(`word.owner.${owner}`),
      items: offered.filter((one) => one.owner === owner).map(({ id, name }) => ({ value: id, label: label(name) })),
    }))
    .filter(({ items }) => items.length > 0)
  // An outgoing document may get a template of the record that it answers.
  const fitting = offered.some(({ id }) => id === template) ? [] : [{ value: template, label: t('word.fitting') }]
  return (
    <Dialog title={t('word.export')} size={860} onClose={onClose}>
      <Form
        mutation={save}
        errorTitle={t('word.notMade')}
        submitLabel={t('word.download')}
        disabled={preview.isError}
        onSubmit={() => save.mutate({ ...source, template: chosen, restricted }, { onSuccess: onClose })}
        onCancel={onClose}
        cancelLabel={t('app.close')}
        actions={
          <Link to={templatesPaths.templates(source.collection)} className={css.atEnd}>
            {t('word.templates')}
          </Link>
        }
      >
        <NativeSelect
          data-autofocus
          label={t('word.template')}
          description={source.search !== undefined && preview.isSuccess && <Extent file={preview.data} />}
          inputWrapperOrder={['label', 'input', 'description']}
          data={[...fitting, ...groups]}
          value={template}
          onChange={(event) => setChosen(event.currentTarget.value)}
        />
        {hasRestricted && (
          <Checkbox
            label={t('sheets.withRestricted')}
            checked={restricted === true}
            onChange={(event) => setRestricted(event.currentTarget.checked)}
          />
        )}
      </Form>
      {source.record !== undefined && !takesFiles && <Note tone="plain">{t('word.takesNoFiles')}</Note>}
      <PreviewOf query={preview} />
    </Dialog>
  )
}

/** How many of a list's rows the file has, and in which form. */
function Extent({ file }: { file: WordFile }) {
  const { t } = useWords(templatesFirstTexts)
  return [
    t(file.pages ? 'word.pages' : 'word.oneDocument', { n: file.records }),
    file.partial ? t('word.partial') : '',
    file.skipped > 0 ? t('word.skipped', { n: file.skipped }) : '',
    file.secret ? t('sheets.withoutRestricted', { n: file.secret }) : '',
  ].join(' ')
}

/** The dialog for a record. `open` is null if the officer may not have its Word file. */
export function useRecordWord(collection: Collection, record: Rec) {
  const [opened, setOpened] = useState(false)
  const declares = useRights().may('write') && collection.id === 'dossiers'
  const mayHave = !useWithheld(null, 'export') || declares
  const allowed = mayHave && hasWordFiles(collection) && record.deleted === undefined && record.locked !== true
  const source = { collection: collection.id, record: record.id }
  return {
    open: allowed ? () => setOpened(true) : null,
    dialog: opened && (
      <WordDialog source={source} takesFiles={record.files !== undefined} onClose={() => setOpened(false)} />
    ),
  }
}
