using Interview.Web.Hiring.Inviting;

namespace Interview.Web.UnitTests.Hiring;

public sealed class InviteeColumnTests
{
    private const string Ann = "Ann Lee <ann@example.org>";
    private const string TwoAddresses = "Name,Email,Email 2\nAnn Lee,lee@employer.example,ann@example.org";

    [Theory]
    [InlineData("user_name,user_email,candidate_first_name,candidate_last_name,candidate_email",
        "Kim,kim@company.example,Ann,Lee,ann@example.org")]
    [InlineData("Application ID,Student First Name,Student Last Name,Student Email", "7,Ann,Lee,ann@example.org")]
    [InlineData("ID,Email,Name,Name2,Email2", "1,anonymous,anonymous,Ann Lee,ann@example.org")]
    [InlineData("What is your name?,What is your email address?,Why us?", "Ann Lee,ann@example.org,\"Queues,\nlogs\"")]
    [InlineData("Name,Work Email,Personal Email", "Ann Lee,lee@employer.example,ann@example.org")]
    public void An_export_gives_the_candidates_own_name_and_address(string header, string row)
    {
        var list = Parse(new() { People = $"{header}\n{row}" });

        Assert.Equal([Ann], Describe(list));
        Assert.Empty(list.Bad);
    }

    [Theory]
    [InlineData(TwoAddresses)]
    [InlineData("Name,Work Email\nAnn Lee,lee@employer.example")]
    [InlineData("Who,Sourcer email\nAnn Lee,kim@company.example")]
    [InlineData("Name,E-mail 1 - Label,E-mail 1 - Value\nAnn Lee,Work,lee@employer.example")]
    [InlineData("Email Address,Your friend's email\nkim@company.example,ann@example.org")]
    [InlineData("Ann Lee\tann@example.org\tmanager@example.org")]
    [InlineData("a@example.org\t\nb@example.org\t\nc@example.org\tmanager@example.org")]
    [InlineData("Kim,kim@company.example,Ann Lee,ann@example.org")]
    public void An_ambiguous_email_column_blocks_sending(string text)
    {
        var form = new InviteForm { People = text };
        var list = Parse(form);

        Assert.Empty(list.People);
        Assert.Contains("Choose the column", form.FindProblem(list), StringComparison.Ordinal);
    }

    [Fact]
    public void Chosen_columns_apply_only_to_the_table_that_they_were_chosen_for()
    {
        var form = new InviteForm { People = TwoAddresses, Roles = ["name", "", "email"] };
        form.Layout = Parse(form).Table!.Layout;
        Assert.Equal([Ann], Describe(Parse(form)));

        form.People = "Name,Email,Recruiter\nAnn Lee,ann@example.org,kim@company.example";

        Assert.Equal([Ann], Describe(Parse(form)));
    }

    [Fact]
    public void Two_addresses_in_a_cell_are_one_person_and_an_empty_cell_is_never_filled_from_another_column()
    {
        var form = new InviteForm
        {
            People = """
                Who gets credit,First Name,Last Name,Email
                ,Ann,Lee,"lee@employer.example, ann@example.org"
                kim@company.example,Ben,Oz,
                kim@company.example,,,
                """,
        };
        var rows = Parse(form).Bad;
        Assert.Equal(
            ["Choose one email address", "No email address", "No email address"], rows.Select(row => row.Note));

        form.Addresses = [rows[0].GetChoiceValue("ann@example.org")];

        Assert.Equal([Ann], Describe(Parse(form)));
    }

    [Fact]
    public void One_step_skips_the_bad_rows_that_were_shown_but_no_later_ones()
    {
        var form = new InviteForm
        {
            People = """
                Notes:
                "Some addresses are missing, by choice."

                First Name,Last Name,Email Address,Position
                Ann,Lee,ann@example.org,SRE | Kafka
                Ben,Oz,,SDE@Example.com
                Cy,Ng,,Engineer @ Example
                Total,3,,
                """,
        };
        var list = Parse(form);
        Assert.Equal([Ann], Describe(list));
        Assert.Equal([6, 7, 8], list.Bad.Select(row => row.Line));
        Assert.NotNull(form.FindProblem(list));

        form.Skip = list.BadRowsHash;
        Assert.Null(form.FindProblem(list));

        form.People += "\nDi,Wu,di@example,";
        Assert.NotNull(form.FindProblem(Parse(form)));
    }

    private static InviteeList Parse(InviteForm form) => InviteeList.Parse(form, limitMinutes: 60);

    private static IEnumerable<string> Describe(InviteeList list) =>
        list.People.Select(person => $"{person.Name} <{person.Email}>");
}
