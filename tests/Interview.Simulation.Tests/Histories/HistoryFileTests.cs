using Interview.Simulation.Histories;

namespace Interview.Simulation.Tests.Histories;

public sealed class HistoryFileTests
{
    [Fact]
    public void A_Knossos_history_has_a_map_for_each_call_and_each_end()
    {
        var file = HistoryFile.Read("""
            ; A remark before the history
            {:process 0, :type :invoke, :f :write, :value 1}
            {:process 1, :type :invoke, :f :read, :value nil}
            {:process 0, :type :ok, :f :write, :value 1}
            {:process :nemesis, :type :info, :f :start, :value "a partition"}
            {:process 1, :type :ok, :f :read, :value 1}
            {:process 2, :type :invoke, :f :cas, :value [1 2]}
            {:process 2, :type :fail, :f :cas, :value [1 2]}
            {:process 3, :type :invoke, :f :cas, :value [1 3]}
            {:process 3, :type :ok, :f :cas, :value [1 3]}
            {:process 4, :type :invoke, :f :write, :value 5}
            {:process 4, :type :info, :f :write, :value 5, :error :timed-out}
            """);

        Assert.Equal(
            """
            0 1..3 write x 1
            1 2..5 read x -> 1
            2 6..7 cas x 1 2 failed
            3 8..9 cas x 1 3 -> yes
            4 10.. write x 5

            """,
            HistoryText.Write(file.Operations));
        Assert.Equal((ObjectKind.Register, "nil"), (file.Kind, file.Initial));
        Assert.Equal(Outcome.Legal, Check(file).Outcome);
    }

    [Fact]
    public void A_Maelstrom_history_is_a_vector_of_records_with_a_key_in_each_value()
    {
        var file = HistoryFile.Read("""
            [#jepsen.history.Op{:index 0, :time 12, :type :invoke, :process 0, :f :write, :value [7 1]}
             #jepsen.history.Op{:index 1, :time 20, :type :ok, :process 0, :f :write, :value [7 1]}
             #jepsen.history.Op{:index 2, :time 21, :type :invoke, :process 1, :f :read, :value [7 nil]}
             #jepsen.history.Op{:index 3, :time 30, :type :ok, :process 1, :f :read, :value [7 nil]}]
            """);

        Assert.Equal("0 1..2 write 7 1\n1 3..4 read 7 -> nil\n", HistoryText.Write(file.Operations));
        Assert.Equal(
            "Process 1 read nil after process 0 had written 1, and nothing wrote nil in between.", Why(file));
    }

    [Theory]
    [InlineData("")]
    [InlineData("INFO  jepsen.util - ")]
    [InlineData("2026-01-02 10:00:00,000{GMT}\tINFO\t[jepsen worker 1] jepsen.util: ")]
    public void A_log_has_a_line_for_each_call_and_each_end(string before)
    {
        string[] events =
        [
            "0\t:invoke\t:write\t3", "0\t:ok\t:write\t3", "1\t:invoke\t:read\tnil", "2\t:invoke\t:cas\t[3 4]",
            "1\t:ok\t:read\t3", "2\t:info\t:cas\t:timed-out", ":nemesis\t:info\t:stop\tnil",
        ];

        var file = HistoryFile.Read($"\n{string.Concat(events.Select(other => $"{before}{other}\n"))}");

        Assert.Equal(
            "0 1..2 write x 3\n1 3..5 read x -> 3\n2 4.. cas x 3 4\n", HistoryText.Write(file.Operations));
    }

    [Fact]
    public void Lines_of_a_log_that_are_no_events_are_passed_over() => Assert.Equal(
        "0 1..2 read x -> nil\n",
        HistoryText.Write(HistoryFile.Read(
            "INFO  jepsen.core - Running test\nINFO  jepsen.util - 0\t:invoke\t:read\tnil\n"
            + "INFO  jepsen.util - 0\t:ok\t:read\tnil\nINFO  jepsen.core - Analyzing").Operations));

    [Theory]
    [InlineData("# a note\nA 0..1 write x 1\nB 2..3 read x -> 1\n")]
    [InlineData("0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 1\n")]
    [InlineData("; a note\n{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write}\n")]
    public void Line_ends_and_a_byte_order_mark_change_nothing(string text)
    {
        var expected = HistoryText.Write(HistoryFile.Read(text).Operations);

        Assert.NotEmpty(expected);
        foreach (var end in new[] { "\r\n", "\r" })
        {
            var saved = $"\uFEFF{text.Replace("\n", end, StringComparison.Ordinal)}";
            Assert.Equal(expected, HistoryText.Write(HistoryFile.Read(saved).Operations));
        }
    }

    [Fact]
    public void A_key_value_history_of_Porcupine_is_about_texts()
    {
        var file = HistoryFile.Read("""
            {:process 0, :type :invoke, :f :append, :key "k", :value "a b"}
            {:process 0, :type :ok, :f :append, :key "k", :value "a b"}
            {:process 1, :type :invoke, :f :get, :key "k", :value nil}
            {:process 1, :type :ok, :f :get, :key "k", :value ""}
            """);

        Assert.Equal(ObjectKind.Text, file.Kind);
        Assert.Equal(
            "Process 1 read nothing after process 0 had appended a b, and no order explains both.", Why(file));
    }

    [Theory]
    [InlineData("A 0..1 read x -> 0", "0")]
    [InlineData("{\"client\": \"A\", \"call\": 0, \"do\": \"read\", \"key\": \"x\"}", "0")]
    [InlineData("{:process 0, :type :invoke, :f :read, :value nil}", "nil")]
    public void The_form_says_what_a_register_holds_at_first_unless_it_is_given(string text, string initial)
    {
        Assert.Equal(initial, HistoryFile.Read(text).Initial);
        Assert.Equal("7", HistoryFile.Read(text, "7").Initial);
    }

    [Theory]
    [InlineData("{:process 0, :type :invoke, :f :read", "Line 1, column 37: expected the closing }, found the end.")]
    [InlineData("{:type :invoke}", "Line 1: the event has no :process, as in ")]
    [InlineData("{:process 0, :type :ok, :f :read, :value 1}",
        "Line 1: :read of process 0 ends, but it was never called.")]
    [InlineData("{:process 0, :type :invoke, :f :read}\n{:process 0, :type :invoke, :f :write, :value 1}",
        "Line 2: process 0 calls :write before its :read has ended.")]
    [InlineData("\n{:process 0, :type :invoke, :f :txn, :value []}", "Line 2: \":txn\" cannot be checked, only")]
    [InlineData("0 :invoke :read nil\n0 :okay :read 1",
        "Line 2: expected :invoke, :ok, :fail, :info as the type, found :okay.")]
    public void A_fault_names_its_line_and_what_is_wrong(string text, string message) => Assert.StartsWith(
        message, Assert.Throws<FormatException>(() => HistoryFile.Read(text)).Message, StringComparison.Ordinal);

    private static ConsistencyResult Check(HistoryFile file) =>
        file.Linearizable(cancel: TestContext.Current.CancellationToken);

    private static string Why(HistoryFile file) => file.Explain(Check(file).Core!);
}
