// The choices that a province adds to the lists of a built-in register.
import { useState } from 'react'
import { useWords } from '../../../../base/i18n'
import { FormDialog } from '../../../../base/ui/Form'
import { ChoicesInput, editedChoices, type ChoiceEdits } from './ChoicesInput'
import css from './editor.module.css'
import { Problems } from './Problems'
import { useDialogDraft } from './useDialogDraft'
import type { Editing } from './useEditor'
import type { BuiltInRegister, Definition } from './calls'
import { editorTexts } from './texts'

type List = BuiltInRegister['lists'][number]

const addedTo = (definition: Definition | null, { id }: List) =>
  definition?.additions?.find(({ list }) => list === id)?.choices ?? []

export function Additions({ lists, ...editing }: Editing & { lists: List[] }) {
  const { t, label } = useWords(editorTexts)
  const [opened, setOpened] = useState<List>()
  return (
    <>
      {lists.map((list) => (
        <div key={list.id} className={css.line} data-list={list.id}>
          <span>
            {label(list.label)}
            <small>
              {addedTo(editing.definition, list)
                .filter(({ retired }) => retired !== true)
                .map((choice) => choice.label)
                .join(', ')}
            </small>
            <Problems of={editing.verdict.problems.filter((problem) => problem.list === list.id)} />
          </span>
          <button type="button" className={css.link} onClick={() => setOpened(list)}>
            {t('editor.addChoices')}
          </button>
        </div>
      ))}
      {opened && <AdditionDialog {...editing} list={opened} close={() => setOpened(undefined)} />}
    </>
  )
}

function AdditionDialog({ definition, sent, change, list, close }: Editing & { list: List; close: () => void }) {
  const { t, label } = useWords(editorTexts)
  const [edits, edit, draft] = useDialogDraft<ChoiceEdits>(definition, `list.${list.id}`, label(list.label))
  const choices = editedChoices(addedTo(definition, list), addedTo(sent, list), edits, edit)
  const finish = () => {
    const others = (definition.additions ?? []).filter((addition) => addition.list !== list.id)
    change({ ...definition, additions: [...others, { list: list.id, choices: choices.all }] })
    draft.saved()
    close()
  }
  return (
    <FormDialog
      size="lg"
      title={label(list.label)}
      onClose={close}
      onSubmit={finish}
      draft={draft}
      submitLabel={t('editor.done')}
    >
      {list.choices.length > 0 && (
        <p className={css.remark}>{t('editor.builtInChoices', { labels: list.choices.join(', ') })}</p>
      )}
      <ChoicesInput choices={choices} />
    </FormDialog>
  )
}
