using System.Text.Json;
using Interview.EndToEnd.Tests.App;
using Interview.EndToEnd.Tests.Mocks;
using Interview.EndToEnd.Tests.Pages;
using Interview.Web.Tests.Hiring.Assessing;

namespace Interview.EndToEnd.Tests.OtherBrowsers;

/// <summary>Tests the main user flows, and behavior that differs from Chromium's.</summary>
public abstract class OtherBrowserTests(DrivenBrowser browser, AppProcess app)
{
    private const string Primary = ".question-actions .primary:not([aria-disabled])";
    private const string Sound = "document.querySelector('voice-playback audio')";

    [Fact]
    public async Task A_quiz_leads_to_its_result()
    {
        await StartQuiz();
        for (var number = 2; number <= 3; number++)
        {
            await Check();
            await browser.Click(Primary, "Next");
            await IsAt(number);
        }

        await browser.Click(".quiz-bar button");
        await browser.Click(".quiz-overview[open] [data-ends]");

        await browser.Until("location.pathname.endsWith('/result') && document.querySelector('.section-scores')");
    }

    [Fact]
    public async Task The_navigation_leads_to_each_area_also_from_a_page_with_a_table()
    {
        await Open("/questions");
        foreach (var area in new[] { "/scenarios", "/mock", "/progress", "/practice" })
        {
            await browser.Click($"header.site a[href='{area}']");
            await browser.Until($"document.querySelector('header.site [aria-current=page]')?.pathname === '{area}'");
        }
    }

    [Fact]
    public async Task A_spreadsheet_is_uploaded_corrected_and_imported()
    {
        await Open("/questions/import");
        await browser.Evaluate("""
            (() => {
              const transfer = new DataTransfer();
              transfer.items.add(new File(["Question,A,B,Answer\nWhich expires?,Mutex,Lease,1"], "quiz.csv"));
              return Object.assign(document.querySelector("[type=file]"), { files: transfer.files })
                .dispatchEvent(new Event("change"));
            })()
            """);
        await browser.Until("document.querySelector('[name=key]:enabled')");
        await browser.Evaluate("""
            Object.assign(document.querySelector("[name=key]"), { value: "ZeroBased" })
              .dispatchEvent(new Event("change", { bubbles: true }))
            """);
        await browser.Until("document.querySelector('[data-right]').textContent.trim() === 'Lease'");

        await browser.Click("button", "Add to my questions");

        await browser.Until("document.querySelector('h1').textContent === '1 question you added'");
    }

    [Fact]
    public async Task Code_is_typed_in_the_editor_and_its_run_marks_a_line()
    {
        const string Editor = "document.querySelector('code-editor').shadowRoot";
        await Open("/try/code");
        await browser.Until($"getComputedStyle({Editor}.querySelector('.cm-scroller')).display === 'flex'");

        await browser.Click("code-editor");
        await browser.Type("\uE010 # mine"); // WebDriver's End key, because the click may be within a line
        await browser.Until("document.querySelector('textarea').value.includes(' # mine')");
        await browser.Click("[data-judges]");

        await browser.Until($"{Editor}.querySelector('.cm-line[data-who]')");
    }

    [Fact]
    public async Task Dragging_a_slider_changes_the_result_before_it_is_released()
    {
        await Open("/scenarios/quorum?n=7&w=4&r=3");
        await browser.Until("document.querySelector('scenario-widget[data-swept][data-outcome=breaks]')");

        await browser.Click(
            "[data-name=w] [type=range]",
            dragX: 110,
            heldUntil: "document.querySelector('scenario-widget[data-outcome=holds]')");

        await browser.Until("document.querySelector('.widget-picture').textContent.includes('Reader sees new')");
    }

    [Fact]
    public async Task A_row_of_a_list_opens_itself()
    {
        const string Row = ".question-row:nth-child(2)";
        await Open("/questions");
        var question = await browser.Evaluate($"document.querySelector('{Row} a').pathname");

        await browser.Click($"{Row} .count");

        await browser.Until("location.pathname !== '/questions'");
        Assert.Equal(question, await browser.Evaluate("location.pathname"));
    }

    [Fact]
    public async Task A_slow_source_opens_and_after_Back_the_quiz_goes_on()
    {
        await using var site = await OtherSite.Start(latency: TimeSpan.FromSeconds(3));
        await StartQuiz();
        await Check();
        await browser.Evaluate($"document.querySelector('.sources a[href^=http]').href = '{site.Address}'");
        await browser.Evaluate("window.wasLeft = true");
        await browser.Click(".answer-more > summary");

        await browser.Click(".sources a[href^=http]");
        await browser.Until($"document.title === '{OtherSite.Title}'");
        await browser.Evaluate("history.back()");

        // A page from the browser's cache has lost its circuit, and is loaded again.
        await browser.Until("location.pathname.startsWith('/quiz') && !window.wasLeft");
        await IsAt(1);
        await browser.Click(Primary, "Next");
        await IsAt(2);
    }

    [Fact]
    public async Task A_long_question_to_the_interviewer_gets_three_rows()
    {
        using var partner = await EnterRoom();

        await browser.Evaluate("document.querySelector('.say textarea').value = 'One\\nTwo\\nThree'");

        await browser.Until("(box => box.scrollHeight <= box.clientHeight)(document.querySelector('.say textarea'))");
    }

    [Fact]
    public async Task Listen_jumps_to_where_a_stage_began_in_the_recording()
    {
        const string RecordedSeconds = """
            document.querySelector("voice-recorder .time").textContent.split(":").reduce((m, s) => m * 60 + Number(s))
            """;
        using var partner = await EnterRoom();
        await browser.Click("voice-recorder button", "Record");
        await browser.Until("document.querySelector('voice-recorder[data-recording]')");
        await browser.Click("white-board .blank button", "Start with a basic design");
        await browser.Until("document.querySelector('.board saved-draft').textContent === 'Saved'");
        await browser.Until("document.querySelector('voice-recorder .time').textContent >= '0:03'");
        await partner.Act("stage", ("stage", "1"));
        await browser.Until("document.querySelector('[aria-current=step] span').textContent === 'Estimate'");
        var began = await browser.Evaluate(RecordedSeconds);

        // WebKit on Linux can lose the last second of a recording, so the stage must begin before that.
        await browser.Click("voice-recorder button", "Stop", heldUntil: $"{RecordedSeconds} >= {began} + 3");
        await browser.Until("!document.querySelector('voice-recorder[data-recording]')");
        await partner.Act("end");
        await browser.Open(new Uri($"{await browser.Evaluate("location.href")}/report"));
        await browser.Until($"{Sound}?.duration > 3");
        await browser.Evaluate($"{Sound}.onseeked = () => {{ window.heardFrom = {Sound}.currentTime; }}");

        await browser.Click("[data-at]", "Estimate");

        await browser.Until("window.heardFrom > 2.5");
    }

    [Fact]
    public async Task Listen_says_so_when_the_sound_ends_before_the_stage_began()
    {
        await OpenReportWithRecording(partOffsetsMs: [-1500]);

        await browser.Click("[data-at]", "Clarify");

        await browser.Until("document.querySelector('voice-playback').innerText.includes('Nothing was recorded')");
        Assert.Equal("0", await browser.Evaluate($"{Sound}.played.length"));
    }

    [Fact]
    public async Task Listen_plays_the_next_part_when_the_sound_ends_before_the_stage_began()
    {
        await OpenReportWithRecording(partOffsetsMs: [-1500, 5000]);
        await browser.Evaluate(
            $"{Sound}.onplay = () => window.firstHeard ??= document.querySelector('voice-playback .aside').innerText");

        await browser.Click("[data-at]", "Clarify");

        await browser.Until("window.firstHeard");
        Assert.Equal("Part 2 of 2", await browser.Evaluate("window.firstHeard"));
    }

    [Fact]
    public async Task A_question_is_written_for_a_set()
    {
        await Open("/account/sign-in");
        var (email, _, setUrl) = await app.CreateTeamWithSet();
        await TypeInto("main [type=email]", email);
        await TypeInto("main [type=password]", HiringTeam.Password);
        await browser.Click("main button.primary", "Sign in");
        await browser.Until("location.pathname !== '/account/sign-in'");
        await Open($"{setUrl}?add=write");
        await TypeInto("[name=prompt]", "kafka lag");
        await TypeInto("[aria-label='Option 1']", "grows");
        await TypeInto("[aria-label='Option 2']", "shrinks");
        await browser.Click(".option-box .mud-radio");
        await browser.Click("button", "Add 1 question");

        await browser.Until("document.querySelector('.row-pane [data-visibility=Own]')");
        await Open("/account");
        await browser.Click("button", "Sign out here");
        await browser.Until("location.pathname !== '/account'");
    }

    [Fact]
    public async Task A_click_waits_for_a_stalled_animation()
    {
        await Open("/guides");

        // The animation stalls until the mouse moves, or until the fifth check of the position.
        await browser.Evaluate("""
            (() => {
              const heading = Object.assign(document.createElement("h1"), { textContent: "Moving" });
              document.body.prepend(heading);
              const animation = heading.animate({ translate: ["0 200px", "0 200px"] }, 600_000);
              let checks = 0;
              heading.scrollIntoView = () => ++checks === 5 && animation.finish();
              document.onpointermove = () => animation.finish();
              document.onclick = event => {
                event.preventDefault();
                window.clicked = event.target;
              };
            })()
            """);

        await browser.Click("h1", "Moving");

        await browser.Until("window.clicked");
        Assert.Equal("Moving", await browser.Evaluate("window.clicked.textContent"));
    }

    private async Task TypeInto(string selector, string text)
    {
        await browser.Click(selector);
        await browser.Type(text);
    }

    private async Task<HttpPartner> EnterRoom()
    {
        await Open(RoomPage.SetupUrl);
        await browser.Click(".mock-setup label", "With a friend");
        await browser.Click("form.mock-setup button", "Start");
        await browser.Until("customElements.get('mock-room') && document.readyState === 'complete'");
        var partner = await HttpPartner.Join(await browser.Evaluate("document.querySelector('#invite').value"));
        await browser.Until("document.querySelector('.say textarea')");
        return partner;
    }

    /// <summary>Opens the report of a round whose recorded parts each took two seconds, but hold only one.</summary>
    /// <param name="partOffsetsMs">When each part starts, relative to the start of the first stage.</param>
    private async Task OpenReportWithRecording(int[] partOffsetsMs)
    {
        using var partner = await EnterRoom();
        await partner.Act("end");
        await browser.Open(new Uri($"{await browser.Evaluate("location.href")}/report"));
        await browser.Until("customElements.get('voice-playback') && document.querySelector('[data-at]')");
        await browser.Evaluate($$"""
            (async () => {
              const { wavOf } = await import("/library/speaking/wav.js");
              const data = await wavOf(new Float32Array(16000)).arrayBuffer();
              const session = document.querySelector("voice-playback").getAttribute("session");
              const began = Number(document.querySelector("[data-at]").dataset.at);
              indexedDB.open("voice").onsuccess = ({ target: { result: database } }) => {
                const transaction = database.transaction("chunks", "readwrite");
                for (const start of {{JsonSerializer.Serialize(partOffsetsMs)}}.map(offset => began + offset)) {
                  transaction.objectStore("chunks").add({ session, start, end: start + 2000, type: "audio/wav", data });
                }

                transaction.oncomplete = () => document.dispatchEvent(new Event("recordingschange"));
                database.close();
              };
            })()
            """);
        await browser.Until($"{Sound}?.duration > 0");
    }

    /// <summary>Tests share a tab, so this waits until the previous page is gone.</summary>
    private async Task Open(string path)
    {
        Assert.SkipWhen(browser.Missing is not null, browser.Missing ?? "");
        await browser.Until("window.isPreviousPage = true");
        await browser.Open(new Uri(app.Address, path));
        await browser.Until("!window.isPreviousPage && document.readyState === 'complete'");
    }

    /// <summary>Starts the quiz as a new visitor, because an earlier test may have left an attempt open.</summary>
    private async Task StartQuiz()
    {
        await Open("/guides");
        await browser.DeleteCookies();
        await Open($"/quiz/{QuizPage.Slug}");
        await browser.Click(".ways button:not([name])");
        await IsAt(1);
    }

    /// <summary>The heading gets the focus once the page is live.</summary>
    private Task IsAt(int number) => browser.Until(
        $"document.activeElement.id === 'question-heading' && document.activeElement.innerText.includes(' {number} ')");

    private async Task Check()
    {
        await browser.Click("fieldset.answer .choice");
        await browser.Click(Primary, "Check");
        await browser.Until("document.querySelector('.verdict')");
        await browser.Evaluate("document.querySelector('button[value=reveal]')?.click() ?? true");
        await browser.Until("document.querySelector('.answer-more')");
        if (await browser.Evaluate("document.querySelector('[data-opens-run]') !== null") == "true")
        {
            await browser.Click(Primary);
            await browser.Until("!document.querySelector('[data-opens-run]')");
        }
    }
}
