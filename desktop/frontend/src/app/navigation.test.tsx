import { act, render, renderHook, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { gather } from './live'
import { Link, navigate, paths, useLeaveGuard } from '../base/ui/router'
import { useMatchedRoute } from './routes'
import { shortcutFor, useShortcuts } from '../base/ui/shortcuts'
import { inboxPaths } from '../office/registers/inbox/paths'
import { overviewPaths } from '../office/overview/paths'
import { todayPaths } from '../office/dossiers/reception/today/paths'

function routeAt(address: string) {
  act(() => navigate(address))
  return renderHook(useMatchedRoute).result.current.route
}

describe('addresses', () => {
  it('are read back as they are written, whatever a collection or record is called', () => {
    const id = 'a/b ?#%20'
    expect(routeAt(paths.list('hồ sơ'))).toEqual({ page: 'list', collection: 'hồ sơ' })
    expect(routeAt(paths.new('new'))).toEqual({ page: 'new', collection: 'new' })
    expect(routeAt(paths.record('x', id))).toEqual({ page: 'record', collection: 'x', id })
    expect(routeAt(paths.edit('x', id))).toEqual({ page: 'record', collection: 'x', id })
    expect(routeAt('/')).toEqual({ page: 'home' })
    expect(routeAt(todayPaths.heap('overdue'))).toEqual({ page: 'home', heap: 'overdue' })
    expect(routeAt(overviewPaths.kpi)).toEqual({ page: 'kpi' })
    expect(routeAt(inboxPaths.inbox)).toEqual({ page: 'inbox' })
  })

  type Addresses = Record<string, string | ((...parts: string[]) => string)>
  const files = import.meta.glob<Record<string, Addresses>>('/src/**/paths.ts', { eager: true })
  const tables = [paths, ...Object.values(files).flatMap((file) => Object.values(file))] as Addresses[]

  it('are found in the folders', () => expect(tables.length).toBeGreaterThan(20))

  it.each(tables.flatMap((table) => Object.entries(table)))('of %s lead to a page', (_, path) => {
    const address = typeof path === 'string' ? path : path('mine', 'b', 'c')
    expect(routeAt(address).page).not.toBe('unknown')
  })

  it.each(['/x', '/c', '/c/x/y', '/c/x/r', '/c/x/r/1/no', '/c/x/r/1/edit/more', '/kpi/x'])('%s is no page', (path) =>
    expect(routeAt(path)).toEqual({ page: 'unknown' }),
  )

  it('survive a broken escape', () => expect(routeAt('/c/%E0%A4%A')).toEqual({ page: 'list', collection: '%E0%A4%A' }))
})

describe('leaving a page with unsaved typing', () => {
  it('asks first, stays, and goes when told', async () => {
    navigate('/c/x/new')
    const { result } = renderHook(() => ({ route: useMatchedRoute().route, guard: useLeaveGuard(true) }))
    render(<Link to="/kpi">kpi</Link>)
    await userEvent.click(screen.getByText('kpi'))
    expect(result.current.guard.asking).toBe(true)
    expect(location.pathname).toBe('/c/x/new')
    act(() => result.current.guard.stay())
    expect(result.current.guard.asking).toBe(false)
    await userEvent.click(screen.getByText('kpi'))
    act(() => result.current.guard.leave())
    expect(location.pathname).toBe('/kpi')
    expect(result.current.route).toEqual({ page: 'kpi' })
  })

  it('asks before the back button leaves, and keeps the page meanwhile', async () => {
    navigate('/kpi?period=2026')
    navigate('/c/x/new?procedure=1')
    const pages = new Set<string>()
    const { result } = renderHook(() => {
      pages.add(useMatchedRoute().route.page)
      return useLeaveGuard(true)
    })
    history.back()
    await waitFor(() => expect(result.current.asking).toBe(true))
    expect(location.pathname + location.search).toBe('/c/x/new?procedure=1')
    expect([...pages]).toEqual(['new'])
    act(() => result.current.leave())
    expect(location.pathname + location.search).toBe('/kpi?period=2026')
  })

  it('asks when the tab is closed, and only then', () => {
    const { rerender } = renderHook(({ dirty }) => useLeaveGuard(dirty), { initialProps: { dirty: true } })
    const close = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }))
    expect(close()).toBe(true)
    rerender({ dirty: false })
    expect(close()).toBe(false)
  })
})

describe('shortcuts', () => {
  it('rest while someone types, behind a dialog, and with a modifier', async () => {
    const run = vi.fn()
    renderHook(() => useShortcuts({ n: run }))
    const { unmount } = render(<input aria-label="i" />)
    await userEvent.keyboard('n')
    expect(run).toHaveBeenCalledTimes(1)
    await userEvent.type(screen.getByLabelText('i'), 'n')
    await userEvent.keyboard('{Control>}n{/Control}')
    unmount()
    render(<div role="dialog" aria-modal="true" />)
    await userEvent.keyboard('n')
    expect(run).toHaveBeenCalledTimes(1)
  })

  it('let Escape close an open menu or list, and no more', async () => {
    const leave = vi.fn()
    renderHook(() => useShortcuts({ Escape: leave }))
    const { rerender } = render(<button aria-haspopup="menu" aria-expanded="true" />)
    await userEvent.keyboard('{Escape}')
    expect(leave).not.toHaveBeenCalled()
    rerender(<button aria-haspopup="menu" aria-expanded="false" />)
    await userEvent.keyboard('{Escape}')
    expect(leave).toHaveBeenCalledOnce()
  })

  it('leave keys alone that a Vietnamese input method is composing with', () => {
    const event = new KeyboardEvent('keydown', { key: 'n', isComposing: true })
    expect(shortcutFor(event, { n: () => undefined })).toBeUndefined()
  })
})

it('reads a burst of changes once', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const run = vi.fn()
  const { ask } = gather(run)
  for (let i = 0; i < 50; i++) ask(['records'])
  ask(['node'])
  expect(run).not.toHaveBeenCalled()
  vi.runAllTimers()
  expect(run).toHaveBeenCalledExactlyOnceWith(['records', 'node'])
})

it('reads again only when the last reading has its answer', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const answers: (() => void)[] = []
  const run = vi.fn(() => new Promise<void>((resolve) => answers.push(resolve)))
  const { ask } = gather(run)
  ask(['records'])
  vi.runAllTimers()
  for (let i = 0; i < 50; i++) ask(['records'])
  vi.runAllTimers()
  expect(run).toHaveBeenCalledTimes(1)
  answers[0]?.()
  await vi.advanceTimersByTimeAsync(399) // changes keep coming, so it waits longer
  expect(run).toHaveBeenCalledTimes(1)
  await vi.advanceTimersByTimeAsync(1) // Not all timers: files share modules, and another's polling may never end.
  expect(run).toHaveBeenCalledTimes(2)
})
