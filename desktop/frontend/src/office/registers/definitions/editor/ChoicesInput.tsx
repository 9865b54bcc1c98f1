// A field's choices: their names and order, and the spellings in the dropped list that each stands for.
import { ActionIcon, Button, Checkbox, NativeSelect, Textarea, TextInput } from '@mantine/core'
import { useWords } from '../../../../base/i18n'
import { splitLines } from '../../../../base/schema/fields'
import { Icon } from '../../../../base/ui/icons'
import css from './editor.module.css'
import { addChoices, byId, mergeChoice, moveTo, put, splitChoice, without } from './edits'
import type { Choice } from './calls'
import { recordTexts } from '../../../../feature/record/texts'
import { editorTexts } from './texts'

/** What was done to some choices in an open dialog. */
export type ChoiceEdits = { listed?: Choice[]; lines?: string }

/** `all` includes the lines that were typed for new choices. `sent` are the choices that communes have already. */
export function editedChoices(
  initial: Choice[],
  sent: Choice[],
  edits: ChoiceEdits,
  edit: (more: ChoiceEdits) => void,
) {
  const { listed = initial, lines = '' } = edits
  const setListed = (changed: Choice[]) => edit({ listed: changed })
  const setLines = (typed: string) => edit({ lines: typed })
  return { listed, setListed, lines, setLines, sent, all: addChoices(listed, splitLines(lines), initial) }
}

type Props = { choices: ReturnType<typeof editedChoices>; isStatus?: boolean }

export function ChoicesInput({ choices, isStatus = false }: Props) {
  const { t } = useWords(recordTexts, editorTexts)
  const list = () => {
    choices.setListed(choices.all)
    choices.setLines('')
  }
  return (
    <>
      <ul className={css.choices} aria-label={t('editor.choices')}>
        {choices.listed.map((choice) => (
          <ChoiceRow key={choice.id} choices={choices} isStatus={isStatus} choice={choice} />
        ))}
      </ul>
      <Textarea
        label={t('editor.addChoices')}
        description={t('form.onePerLine')}
        autosize
        minRows={2}
        maxRows={8}
        data-autofocus={choices.listed.length === 0 || undefined}
        value={choices.lines}
        onChange={(event) => choices.setLines(event.currentTarget.value)}
      />
      {isStatus && choices.lines.trim() !== '' && (
        <div>
          <Button variant="default" onClick={list}>
            {t('editor.addStatuses')}
          </Button>
        </div>
      )}
    </>
  )
}

function ChoiceRow({ choices: { listed, setListed, sent }, isStatus, choice }: Props & { choice: Choice }) {
  const { t } = useWords(editorTexts)
  const wasSent = byId(sent, choice.id) !== undefined
  const place = listed.indexOf(choice)
  const set = (change: Partial<Choice>) => setListed(put(listed, { ...choice, ...change }))
  const named = (what: string) => `${choice.label}: ${what}`
  const spellings = (choice.also ?? []).filter((spelling) => spelling !== choice.label)
  const others = without(listed, choice.id).map(({ id, label }) => ({ value: String(id), label }))
  return (
    <li data-retired={choice.retired}>
      <TextInput
        aria-label={t('editor.choiceName')}
        value={choice.label}
        onChange={(event) => set({ label: event.currentTarget.value })}
      />
      {isStatus && (
        <Checkbox
          label={t('editor.closes')}
          aria-label={named(t('editor.closes'))}
          checked={choice.closes === true}
          disabled={wasSent}
          onChange={(event) => set({ closes: event.currentTarget.checked })}
        />
      )}
      {!wasSent && choice.also !== undefined && others.length > 0 && (
        <NativeSelect
          w={120}
          aria-label={named(t('editor.mergeInto'))}
          data={[{ value: '', label: t('editor.mergeInto') }, ...others]}
          value=""
          onChange={(event) => setListed(mergeChoice(listed, choice, Number(event.currentTarget.value)))}
        />
      )}
      <ActionIcon
        aria-label={named(t('editor.up'))}
        title={t('editor.up')}
        onClick={() => setListed(moveTo(listed, choice, Math.max(0, place - 1)))}
      >
        <Icon name="up" />
      </ActionIcon>
      <button
        type="button"
        className={css.link}
        onClick={() => (wasSent ? set({ retired: choice.retired !== true }) : setListed(without(listed, choice.id)))}
      >
        {t(!wasSent ? 'editor.remove' : choice.retired === true ? 'editor.useAgain' : 'editor.retire')}
      </button>
      {spellings.length > 0 && (
        <small>
          {t('editor.alsoWritten')}
          {spellings.map((spelling) => (
            <span key={spelling}>
              “{spelling}”{' '}
              <button
                type="button"
                className={css.link}
                aria-label={`${spelling}: ${t('editor.split')}`}
                onClick={() => setListed(splitChoice(listed, choice, spelling))}
              >
                {t('editor.split')}
              </button>
            </span>
          ))}
        </small>
      )}
    </li>
  )
}
