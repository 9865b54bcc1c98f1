# The phases by which a commune comes to work with the program, and how new things go out.
# The thresholds are proposals and come from no decree. A province that wants others puts its
# own roadmap.yaml into its server's directory; the other members follow it.
#
# A commune is ready for a phase when it has what that phase needs and has proved the one before.
# A check has at_least or at_most, and either
#   figure:  any figure of the packs, over the last 30 days; or
#   measure: machines, disk_full (percent), backup_days, contact_weeks (of the last four),
#            power_cuts (in seven days, counted up to 3), trained (officers, as the province has
#            noted), suggestions (tasks that are switched on), directives (measured this quarter).
# pages are rows of an office's menu. A row that no phase names is always there.

phases:
  - label: {vi: "Đã lắp, đã kết nối", en: Installed and connected}
    needs:
      - {id: machine, measure: machines, at_least: 1, label: {vi: Máy đã lắp, en: Machines installed}}
    proof:
      - {id: contact, measure: contact_weeks, at_least: 3, label: {vi: Số tuần có kết nối trong bốn tuần, en: Weeks in touch out of four}}
      - {id: backup, measure: backup_days, at_most: 30, label: {vi: Số ngày từ lần sao lưu, en: Days since the last backup}}

  - label: {vi: Hồ sơ tiếp nhận ở đây, en: Dossiers registered here}
    pages: [c/dossiers, c/copies, reminders]
    needs:
      - {id: power, measure: power_cuts, at_most: 2, label: {vi: Số lần mất điện trong tuần, en: Power cuts in a week}}
      - {id: disk, measure: disk_full, at_most: 89, label: {vi: Phần trăm ổ đĩa đã dùng, en: Percent of the disk used}}
      - {id: trained-1, measure: trained, at_least: 1, label: {vi: Cán bộ đã tập huấn, en: Trained officers}}
    proof:
      - {id: dossiers, figure: dossiers.received, at_least: 10, label: {vi: Hồ sơ tiếp nhận trong 30 ngày, en: Dossiers received in 30 days}}

  - label: {vi: "Đủ sổ, có chỉ số", en: Registers and figures}
    pages: [c/petitions, c/tasks, c/meetings, c/conclusions, c/letters, c/documents, c/hamlets, c/departments, overview, morning, approvals]
    needs:
      - {id: trained-2, measure: trained, at_least: 2, label: {vi: Cán bộ đã tập huấn, en: Trained officers}}
      - {id: quality-75, figure: quality.score, at_least: 75, label: {vi: Điểm chất lượng dữ liệu, en: Score of data quality}}
    proof:
      - {id: petitions, figure: petitions.received, at_least: 1, label: {vi: Phản ánh vào sổ trong 30 ngày, en: Petitions entered in 30 days}}
      - {id: quality-90, figure: quality.score, at_least: 90, label: {vi: Điểm chất lượng dữ liệu, en: Score of data quality}}

  - label: {vi: "Gợi ý của máy, chỉ đạo bằng số liệu", en: Suggestions and measured directives}
    pages: [directives]
    needs:
      - {id: second-machine, measure: machines, at_least: 2, label: {vi: Máy đã lắp, en: Machines installed}}
      - {id: trained-3, measure: trained, at_least: 3, label: {vi: Cán bộ đã tập huấn, en: Trained officers}}
    proof:
      - {id: suggestions, measure: suggestions, at_least: 2, label: {vi: Loại gợi ý đang bật, en: Kinds of suggestions in use}}
      - {id: directives, measure: directives, at_least: 1, label: {vi: Chỉ đạo đo được kết quả trong quý, en: Directives measured this quarter}}

waves:
  shares: [7, 20, 35] # percent of the communes in each wave; the rest are the last
  work_days: 3        # days with saves after which an office counts as well
  well: 75            # percent of a wave, without the silent, that opens the next
  least_well: 3       # and at least so many offices, or half of a small wave
  faults: 2           # so many faults stop it, if they have a trait in common ...
  fault_share: 10     # ... or are this percentage of the offices that have answered
  silent_days: 8      # an office that wasn't heard for so long counts neither way
