using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Interview.Data.Migrations.Sqlite;

/// <inheritdoc />
public partial class Format10 : Migration
{
    /// <inheritdoc />
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.DropTable(
            name: "question_ratings");

        migrationBuilder.DropColumn(
            name: "option_ids",
            table: "own_questions");

        migrationBuilder.DropColumn(
            name: "tracks_answer_revisions",
            table: "nodes");

        migrationBuilder.DropColumn(
            name: "tracks_learner_revisions",
            table: "nodes");

        migrationBuilder.AddColumn<long>(
            name: "renewed_at",
            table: "sign_ins",
            type: "INTEGER",
            nullable: true);

        migrationBuilder.AddColumn<bool>(
            name: "plays_run",
            table: "live_interviews",
            type: "INTEGER",
            nullable: false,
            defaultValue: false);

        migrationBuilder.AddColumn<string>(
            name: "details",
            table: "emails",
            type: "TEXT",
            nullable: true);

        migrationBuilder.CreateTable(
            name: "presses",
            columns: table => new
            {
                id = table.Column<Guid>(type: "TEXT", nullable: false),
                at = table.Column<long>(type: "INTEGER", nullable: false),
                response = table.Column<string>(type: "TEXT", nullable: true)
            },
            constraints: table =>
            {
                table.PrimaryKey("pk_presses", x => x.id);
            });

        migrationBuilder.CreateIndex(
            name: "ix_presses_at",
            table: "presses",
            column: "at");
    }

    /// <inheritdoc />
    protected override void Down(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.DropTable(
            name: "presses");

        migrationBuilder.DropColumn(
            name: "renewed_at",
            table: "sign_ins");

        migrationBuilder.DropColumn(
            name: "plays_run",
            table: "live_interviews");

        migrationBuilder.DropColumn(
            name: "details",
            table: "emails");

        migrationBuilder.AddColumn<string>(
            name: "option_ids",
            table: "own_questions",
            type: "TEXT",
            nullable: true);

        migrationBuilder.AddColumn<bool>(
            name: "tracks_answer_revisions",
            table: "nodes",
            type: "INTEGER",
            nullable: false,
            defaultValue: false);

        migrationBuilder.AddColumn<bool>(
            name: "tracks_learner_revisions",
            table: "nodes",
            type: "INTEGER",
            nullable: false,
            defaultValue: false);

        migrationBuilder.CreateTable(
            name: "question_ratings",
            columns: table => new
            {
                question_id = table.Column<string>(type: "TEXT", nullable: false),
                deviation = table.Column<double>(type: "REAL", nullable: false),
                value = table.Column<double>(type: "REAL", nullable: false),
                volatility = table.Column<double>(type: "REAL", nullable: false)
            },
            constraints: table =>
            {
                table.PrimaryKey("pk_question_ratings", x => x.question_id);
            });
    }
}
