# The roadmap of the Party's and the Front's offices. roadmap.yaml explains the keys. These offices have few registers,
# so no phase holds a page back.

phases:
  - label: {vi: "Đã lắp, đã kết nối", en: Installed and connected}
    needs:
      - {id: machine, measure: machines, at_least: 1, label: {vi: Máy đã lắp, en: Machines installed}}
    proof:
      - {id: contact, measure: contact_weeks, at_least: 3,
         label: {vi: Số tuần có kết nối trong bốn tuần, en: Weeks in touch out of four}}
      - {id: backup, measure: backup_days, at_most: 30,
         label: {vi: Số ngày từ lần sao lưu, en: Days since the last backup}}

  - label: {vi: Văn bản và nhiệm vụ vào sổ, en: Documents and tasks registered}
    needs:
      - {id: trained-1, measure: trained, at_least: 1, label: {vi: Cán bộ đã tập huấn, en: Trained officers}}
    proof:
      - {id: documents, figure: documents.received, at_least: 1,
         label: {vi: Văn bản đến trong 30 ngày, en: Documents received in 30 days}}
      - {id: tasks, figure: tasks.received, at_least: 1,
         label: {vi: Nhiệm vụ giao trong 30 ngày, en: Tasks given in 30 days}}

waves: {shares: [7, 20, 35], work_days: 3, well: 75, least_well: 3, faults: 2, fault_share: 10, silent_days: 8}
