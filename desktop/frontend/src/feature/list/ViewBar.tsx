// A choice among a few ways to show a list, as a row of buttons.
import css from './list.module.css'

type SwitchProps<T> = {
  name: string
  options: readonly T[]
  chosen: T
  words: (option: T) => string
  choose: (option: T) => void
}

export function Switch<T>({ name, options, chosen, words, choose }: SwitchProps<T>) {
  return (
    <div className={css.quick} role="group" aria-label={name}>
      {options.map((option) => (
        <button key={String(option)} type="button" aria-pressed={option === chosen} onClick={() => choose(option)}>
          {words(option)}
        </button>
      ))}
    </div>
  )
}
