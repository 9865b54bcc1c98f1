# What the headings of report templates mean. Accents, capitals and punctuation are ignored, and
# the longest phrase wins. The labels of the codes of a register's `by` fields are phrases too.
# These are the program's readings of common forms, which it proposes to the province's clerk.

common:
  - {say: [tổng, tổng số, tổng cộng, cộng, số, số lượng, số liệu, trong đó, chia ra, và, qua, nộp, kết quả, kết quả giải quyết, kết quả xử lý, kết quả thực hiện, thực hiện,
           tình hình, của xã, tại xã, toàn xã, trên địa bàn, lĩnh vực, hình thức, việc, cuối kỳ, trường hợp, công tác, cải cách hành chính, hành chính công, cấp xã]}
  - {say: [trong kỳ, kỳ này, kỳ báo cáo, trong kỳ báo cáo, trong tuần, tuần này, trong tháng, tháng này, trong quý, quý này], within: true}
  - {say: [lũy kế, lũy kế từ đầu năm, từ đầu năm, trong năm], year: true}
  - {say: [tiếp nhận, đã tiếp nhận, nhận, đã nhận, mới, phát sinh], stage: received}
  - {say: [phải xử lý, phải giải quyết, phải thực hiện], stage: load}
  - {say: [từ kỳ trước, chuyển sang, kỳ trước chuyển sang, kỳ trước chuyển qua, từ kỳ trước chuyển sang, tháng trước chuyển sang, tuần trước chuyển sang,
           quý trước chuyển sang, năm trước chuyển sang, tồn kỳ trước, tồn đầu kỳ], stage: carried}
  - {say: [kỳ trước], stage: carried, under_received: true}
  - {say: [đã giải quyết, giải quyết, đã giải quyết xong, đã xử lý, đã xử lý xong, hoàn thành, đã hoàn thành], stage: done}
  - {say: [đang giải quyết, chưa giải quyết, đang xử lý, chưa xử lý, đang thực hiện, chưa hoàn thành, còn tồn, tồn cuối kỳ, chuyển kỳ sau], stage: open}
  - {say: [trước hạn, sớm hạn], timing: [early]}
  - {say: [đúng hạn, đúng thời hạn], timing: [punctual]}
  - {say: [trong hạn, còn hạn, còn trong hạn, chưa đến hạn, trước và đúng hạn, đúng và trước hạn], timing: [early, punctual]}
  - {say: [quá hạn, đã quá hạn, trễ hạn, quá thời hạn], timing: [late]}
  - {say: [khác, còn lại], rest: true}

# Only proposals use these, beneath all other phrases. The others also fill older requests, and must not change.
proposed:
  - {say: [đã, được, các, số việc, số lượt, lượt, kỳ, tháng, quý, theo, hình thức nộp, phân theo, chia theo, gồm,
           thực hiện trong kỳ, kết quả đạt được, của ubnd xã]}
  - {say: [lũy kế năm, lũy kế đến nay, lũy kế đến kỳ báo cáo, cộng dồn, từ đầu năm đến nay], year: true}
  - {say: [nhận mới, mới nhận, mới tiếp nhận, thụ lý, đã thụ lý, gửi đến], stage: received}
  - {say: [cần giải quyết, cần xử lý], stage: load}
  - {say: [tồn cũ, đầu kỳ, kỳ trước tồn, tháng trước chuyển qua, tồn tháng trước,
           tồn quý trước, chuyển tiếp], stage: carried}
  - {say: [xong, đã xong, xử lý xong, giải quyết xong, đã thực hiện, đã thực hiện xong, đã có kết quả], stage: done}
  - {say: [chưa xong, tồn, tồn đọng, còn tồn đọng, đang làm, chưa giải quyết xong,
           chuyển sang kỳ sau, đang thụ lý], stage: open}
  - {say: [trước hẹn, sớm hẹn, trước thời hạn], timing: [early]}
  - {say: [đúng hẹn, đúng tiến độ, kịp thời], timing: [punctual]}
  - {say: [chưa tới hạn, trong thời hạn, chưa quá hạn, không quá hạn, không trễ hạn], timing: [early, punctual]}
  - {say: [trước và đúng hẹn, đúng và trước hẹn, sớm và đúng hạn], timing: [early, punctual]}
  - {say: [trễ, trễ hẹn, quá hẹn, chậm, chậm trễ, chậm hạn, chậm tiến độ, muộn, bị trễ, bị quá hạn], timing: [late]}

# A share is worked out from the report's own cells where it has them, so that the two agree.
# `part` and `whole` are codes of `field`, or timings where there is no field.
shares:
  - {figure: online_share, stage: received, field: KenhThucHien, part: ["2"], whole: ["1", "2"]}
  - {figure: on_time, stage: done, part: [early, punctual], whole: [early, punctual, late]}

registers:
  - id: dossiers
    titles: [thủ tục hành chính, TTHC, một cửa]
    nouns: [hồ sơ]
    by: [Thon, BoPhan]
    punctual: ["3", "7"] # form II.06a counts returned and withdrawn dossiers as on time
    punctual_note: {vi: "hồ sơ rút, không tiếp nhận luôn tính là đúng hạn",
      en: withdrawn and refused dossiers always count as on time}
    phrases:
      - {say: [trực tuyến], field: KenhThucHien, codes: ["2"]}
      - {say: [trực tiếp], field: KenhThucHien, codes: ["1", ""]} # "" is for the books alone: see unknown.go
      - {say: [chưa rõ kênh nộp], field: KenhThucHien, codes: [""]}
      - {say: [bưu chính, dịch vụ bưu chính, bưu chính công ích, dịch vụ bưu chính công ích], field: KenhThucHien, codes: ["3"]}
      - {say: [xin rút, rút hồ sơ], stage: done, field: TrangThaiHoSo, codes: ["7"]}
      - {say: [trả lại, từ chối], stage: done, field: TrangThaiHoSo, codes: ["3"]}
      - {say: [dừng xử lý, dừng giải quyết], stage: done, field: TrangThaiHoSo, codes: ["8"]}
      - {say: [chờ bổ sung], stage: open, field: TrangThaiHoSo, codes: ["5"]}
      - {say: [khai sinh, đăng ký khai sinh], field: procedure, codes: [đăng ký khai sinh], names: true}
      - {say: [khai tử, đăng ký khai tử], field: procedure, codes: [đăng ký khai tử], names: true}
      - {say: [kết hôn, đăng ký kết hôn], field: procedure, codes: [đăng ký kết hôn], names: true}
    proposed:
      - {say: [HS], names: true}
      - {say: [online, qua mạng], field: KenhThucHien, codes: ["2"]}
      - {say: [tại quầy], field: KenhThucHien, codes: ["1", ""]}
      - {say: [BCCI, bưu điện], field: KenhThucHien, codes: ["3"]}
    # A row under "Lĩnh vực" counts the procedures whose sector has the same of these words.
    sectors: [hộ tịch, chứng thực, đất đai, bảo trợ, người có công, hộ kinh doanh, hợp tác, xây dựng, quy hoạch, nhà ở, giáo dục, cư trú, con nuôi, môi trường, thủy lợi,
              thủy sản, lâm nghiệp, nông nghiệp, chăn nuôi, trồng trọt, thú y, giảm nghèo, trẻ em, y tế, văn hóa, tôn giáo, hòa giải, đường bộ, quân sự, thi đua, căn cước]
    # A row of this sector also counts these registers, one request a record.
    books: {chứng thực: [copies, signatures, transactions]}
    elsewhere: [căn cước] # the police keep these dossiers

  - id: petitions
    titles: [phản ánh kiến nghị, phản ánh, PAKN]
    by: [Kenh, LinhVuc, Thon, BoPhan]
    proposed:
      - {say: [giao thông, đường sá], field: LinhVuc, codes: [roads]}
      - {say: [an ninh trật tự, ANTT], field: LinhVuc, codes: [security]}
    phrases:
      - {say: [cổng dịch vụ công, cổng dịch vụ công quốc gia, cổng DVC quốc gia], field: Kenh, codes: [Trực tuyến]}
      - {say: [đường dây nóng], field: Kenh, codes: [Điện thoại]}
      - {say: [chuyển nơi khác, chuyển cơ quan khác, chuyển cơ quan có thẩm quyền], stage: done, field: TrangThai, codes: [forwarded]}
      - {say: [từ chối, từ chối tiếp nhận], stage: done, field: TrangThai, codes: [refused]}
      - {say: [công khai, đã công khai, đã công khai trả lời], stage: done, field: CongKhai, codes: ["true"], or_status: published}

  - id: letters
    titles: [đơn thư, xử lý đơn, xử lý đơn thư]
    nouns: [đơn]
    by: [Loai, Thon, BoPhan]
    phrases:
      - {say: [kiến nghị, kiến nghị phản ánh, phản ánh kiến nghị], field: Loai, codes: [request]}
      - {say: [phân loại theo nội dung, đủ điều kiện xử lý], stage: done, field: TrangThai, codes: [resolved, passed]}
      - {say: [thuộc thẩm quyền], stage: done, field: TrangThai, codes: [resolved]}
      - {say: [không thuộc thẩm quyền, chuyển đơn], stage: done, field: TrangThai, codes: [passed]}
      - {say: [lưu đơn, không đủ điều kiện xử lý], stage: done, field: TrangThai, codes: [kept]}

  - id: tasks
    titles: [nhiệm vụ]
    by: [BoPhan, Thon]
    phrases:
      - {say: [được giao, giao, đã giao], stage: received}
    columns: # of a list of them, beside the fields' own labels
      NoiDung: [nhiệm vụ, tên nhiệm vụ, nội dung nhiệm vụ, nhiệm vụ được giao, nội dung công việc]
      Han: [thời hạn, hạn hoàn thành, thời hạn hoàn thành, hạn xử lý]
      BoPhan: [đơn vị chủ trì, bộ phận chủ trì, đơn vị thực hiện]
      TrangThai: [tình trạng, tiến độ, tình trạng thực hiện]
      KetQua: [kết quả thực hiện]
      SoVanBan: [văn bản giao, số văn bản]

  - id: documents
    titles: [văn bản đến]
    nouns: [văn bản]
    by: [BoPhan]

  - id: copies
    titles: [chứng thực bản sao, chứng thực bản sao từ bản chính]
    phrases:
      - {say: [bản, bản sao], sum: SoBan}
      - {say: [phí, lệ phí, phí đã thu, đồng], sum: Phi}

  - id: signatures
    titles: [chứng thực chữ ký, chứng thực chữ ký điểm chỉ]
    phrases:
      - {say: [phí, lệ phí, phí đã thu, đồng], sum: Phi}

  - id: transactions
    titles: [chứng thực giao dịch, chứng thực hợp đồng, chứng thực hợp đồng giao dịch]
    phrases:
      - {say: [phí, lệ phí, phí đã thu, đồng], sum: Phi}

  - id: hamlets
    nouns: [số thôn, số thôn bản, tổng số thôn, tổng số thôn bản]
    phrases:
      - {say: [số hộ, hộ, người, thôn, tổ dân phố]}
      - {say: [tổng số hộ, tổng số hộ dân, tổng số hộ dân cư, số hộ dân cư], sum: SoHo, names: true}
      - {say: [nhân khẩu, số khẩu, tổng số khẩu, dân số], sum: SoKhau, names: true}

people:
  households:
    - {say: [hộ]}
    - {say: [hộ nghèo], field: RaSoat, codes: [poor], names: true}
    - {say: [hộ cận nghèo], field: RaSoat, codes: [near_poor], names: true}
    - {say: [hộ nghèo cận nghèo, hộ nghèo và cận nghèo, hộ nghèo hộ cận nghèo, hộ nghèo và hộ cận nghèo],
       field: RaSoat, codes: [poor, near_poor], names: true}
  residents:
    - {say: [người, khẩu]}
    - {say: [khẩu nghèo, nhân khẩu nghèo, người thuộc hộ nghèo], field: RaSoat, codes: [poor], names: true}
    - {say: [khẩu cận nghèo, nhân khẩu cận nghèo], field: RaSoat, codes: [near_poor], names: true}
    - {say: [người cao tuổi, người từ 60 tuổi trở lên], field: Tuoi, codes: [60-], names: true}
    # Offices say "over 80" of those who have reached it.
    - {say: [người từ 80 tuổi, người từ 80 tuổi trở lên, người từ đủ 80 tuổi trở lên, người trên 80 tuổi],
       field: Tuoi, codes: [80-], names: true}
    - {say: [trẻ em, trẻ em dưới 16 tuổi], field: Tuoi, codes: ["-15"], names: true}
    - {say: [trẻ em dưới 6 tuổi], field: Tuoi, codes: ["-5"], names: true}
